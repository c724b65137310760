package io.sluice.node.api.stream;

import io.sluice.node.api.resource.Names;
import io.sluice.node.api.resource.Urls;
import io.sluice.node.api.secret.StoredSecrets;
import io.sluice.node.api.secret.UrlSecrets;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.stream.PipeHandler;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** The settings of a handler with their defaults and limits. */
public record HandlerSettings(PipeHandler given, ResourceName source) {
    public static final String PLAIN = "plain";
    public static final String LAMBDA = "lambda";
    public static final String LAMBDA_SNS = "lambda-sns";

    private static final int URLS_MAX = 32;
    private static final Pattern CONTENT_TYPE = Pattern.compile("[\\w.+-]{1,60}/[\\w.+-]{1,60}(;[ -~]{1,100})?");

    public String format() {
        return !given.format().isEmpty() ? given.format() : ofQueue() ? PLAIN : LAMBDA;
    }

    public String contentType() {
        return given.contentType().isEmpty() ? "application/json" : given.contentType();
    }

    public int batchSize() {
        return format().equals(LAMBDA) ? orElse(given.batchSize(), ofQueue() ? 10 : 100) : 1;
    }

    public Duration window() {
        return Duration.ofSeconds(given.windowSeconds());
    }

    public int concurrency() {
        return orElse(given.concurrency(), 1);
    }

    public Duration timeout() {
        return Duration.ofSeconds(orElse(given.timeoutSeconds(), 30));
    }

    /** Throws an {@link ApiFailure} that names the first wrong setting. */
    public void check(Predicate<URI> allowed) {
        checkUrls(allowed);
        require(
                ofQueue() ? List.of(PLAIN, LAMBDA, LAMBDA_SNS).contains(format()) : format().equals(LAMBDA),
                ofQueue() ? "The format must be plain, lambda or lambda-sns." : "A stream's format must be lambda.");
        range("batch size", given.batchSize(), 1_000);
        range("window", given.windowSeconds(), 300);
        range("concurrency", given.concurrency(), 1_000);
        range("timeout", given.timeoutSeconds(), 1_800);
        range("number of attempts", given.attemptsMax(), 10_000);
        require(
                format().equals(LAMBDA) || (given.batchSize() <= 1 && given.windowSeconds() == 0),
                "Only the format lambda has batches and a window.");
        require(
                given.contentType().isEmpty()
                        || (format().equals(PLAIN)
                                && CONTENT_TYPE.matcher(given.contentType()).matches()),
                "A content type needs the format plain, and has the form text/plain.");
        require(
                !ofQueue() || !Names.isFifo(source.name()) || (batchSize() <= 10 && given.windowSeconds() == 0),
                "A FIFO queue has batches of at most 10, and no window.");
        require(
                !ofQueue()
                        || (given.attemptsMax() == 0 && given.deadLetterQueue().isEmpty()),
                "The attempts and the dead-letter queue of a queue are those of its RedrivePolicy.");
        require(
                (given.attemptsMax() == 0) == given.deadLetterQueue().isEmpty(),
                "A number of attempts and a dead-letter queue are given together.");
    }

    private void checkUrls(Predicate<URI> allowed) {
        List<String> urls = given.urls();
        require(!urls.isEmpty() && urls.size() <= URLS_MAX, "A handler has 1 to " + URLS_MAX + " URLs.");
        // Two URLs that differ only in their secrets are listed alike.
        List<String> whole =
                urls.stream().filter(url -> !UrlSecrets.hasMask(url)).toList();
        require(Set.copyOf(whole).size() == whole.size(), "A URL is given twice.");
        urls.forEach(url -> checkUrl(url, allowed));
    }

    public static void checkUrl(String text, Predicate<URI> allowed) {
        Optional<URI> url = Urls.parse(text).filter(parsed -> parsed.getScheme().matches("https?"));
        require(url.isPresent(), "A handler's URL begins with http:// or https://, and is in ASCII.");
        require(
                !url.orElseThrow().getRawAuthority().contains("@"),
                "A handler's URL has no user or password. Check the signature of its calls instead.");
        require(
                allowed.test(url.orElseThrow()),
                origin(text) + " is an internal address, which topics.allowedNetworks does not open.");
    }

    /** A valid or a stored URL without its path and query, which may hold a token. */
    public static String origin(String url) {
        URI parsed = URI.create(StoredSecrets.shownUrl(url));
        return parsed.getScheme() + "://" + parsed.getRawAuthority();
    }

    private boolean ofQueue() {
        return source.kind() == ResourceKind.QUEUE;
    }

    private static int orElse(int value, int byDefault) {
        return value == 0 ? byDefault : value;
    }

    private static void range(String setting, int value, int max) {
        require(value >= 0 && value <= max, "The " + setting + " must be from 1 to " + max + ", or 0 for the default.");
    }

    private static void require(boolean condition, String text) {
        StreamErrors.require(condition, text);
    }
}
