package io.sluice.node.worker.handler;

import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import io.sluice.node.edge.resource.JsonObjects;
import io.sluice.node.edge.stream.group.HandlerSecrets;
import io.sluice.node.edge.stream.group.HandlerSettings;
import io.sluice.node.worker.handler.RequestFormat.ItemKey;
import io.sluice.node.worker.outbound.HttpCalls;
import io.sluice.node.worker.outbound.HttpClient;
import io.sluice.node.worker.outbound.HttpResult;
import io.sluice.node.worker.outbound.WebhookSignature;
import io.sluice.node.worker.pipe.Outcome;
import io.sluice.node.worker.pipe.PipeContext;
import io.sluice.node.worker.pipe.Sink;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Posts batches to the URLs of a handler, and decides whose fault a failure is. An item uses up an attempt only if it
 * fails alone or the handler names it, and the URL's {@link AttemptBudget} agrees. Confined to the pipe's executor.
 */
public final class HandlerSink<T> implements Sink<T> {
    private static final long HOLD_MILLIS_MIN = 1_000;
    private static final long HOLD_MILLIS_MAX = TimeUnit.MINUTES.toMillis(5);

    /** A failure that uses up no attempt hides its item for so long, so that the next calls get other ones. */
    private static final long SPARED_MILLIS = 30_000;

    /** A search ends at a good item only if several calls fail by chance, which stand for so many failed items. */
    private static final int FAILURES_OF_A_WRONG_SEARCH = 16;

    private static final int GATEWAY_TIMEOUT = 504;

    /** With this status a handler says that an item is bad, and that the handler itself is well. */
    private static final int UNPROCESSABLE = 422;

    private final PipeContext context;
    private final HttpCalls calls;
    private final HandlerSettings settings;
    private final RequestFormat<T> format;
    private final WebhookSignature signature;
    private final List<HandlerUrl> urls = new ArrayList<>();
    private final FailedItems failed = new FailedItems();
    private final Set<HttpClient.Call> running = new LinkedHashSet<>();

    /** Twice what the last batch could send, so that little is read in vain while a bad item is searched for. */
    private int itemsMax;

    /** Whether the node had no room for a call since the last tick. */
    private boolean resting;

    /** A call whose response is awaited. It refers to no payload, because a call can take half an hour. */
    private record Posted(HandlerUrl url, HandlerUrl.Call call, List<ItemKey> items) {
        String first() {
            return items.get(0).id();
        }

        List<String> ids(Outcome outcome, Outcome.Result result) {
            return IntStream.range(0, items.size())
                    .filter(i -> outcome.results().get(i) == result)
                    .mapToObj(i -> items.get(i).id())
                    .toList();
        }
    }

    public HandlerSink(
            PipeContext context,
            HttpCalls calls,
            HandlerSettings settings,
            HandlerSecrets secrets,
            RequestFormat<T> format) {
        this.context = context;
        this.calls = calls;
        this.settings = settings;
        this.format = format;
        this.signature = new WebhookSignature(Base64.getDecoder().decode(secrets.signingKey()));
        this.itemsMax = settings.batchSize();
        secrets.urls()
                .forEach(url -> urls.add(new HandlerUrl(URI.create(url), settings.concurrency(), context.nowNanos())));
    }

    @Override
    public int room() {
        long nowNanos = context.nowNanos();
        int room = 0;
        for (HandlerUrl url : urls) {
            room += url.room(nowNanos);
        }
        return resting ? 0 : Math.min(room, calls.room());
    }

    @Override
    public int itemsMax() {
        return itemsMax;
    }

    @Override
    public void tick() {
        resting = false;
    }

    @Override
    public CompletableFuture<Outcome> deliver(List<T> items, Runnable sent) {
        List<ItemKey> keys = items.stream().map(format::key).toList();
        int sendable = failed.sendable(keys);
        itemsMax = Math.min(settings.batchSize(), 2 * (sendable < keys.size() ? sendable : itemsMax));
        RequestFormat.Request request;
        try {
            request = format.encode(items.subList(0, sendable));
        } catch (RequestFormat.UnfitItem unfit) {
            return CompletableFuture.completedFuture(
                    Outcome.failed(1, String.valueOf(unfit.getMessage()), "").paddedTo(keys.size()));
        }
        return post(request, keys.subList(0, request.items()), sent)
                .thenApply(outcome -> outcome.paddedTo(keys.size()));
    }

    private CompletableFuture<Outcome> post(RequestFormat.Request request, List<ItemKey> items, Runnable sent) {
        HandlerUrl url = nextUrl();
        Map<String, String> headers = new LinkedHashMap<>(request.headers());
        headers.putAll(signature.headers(idOf(items), context.nowMillis(), request.body()));
        Optional<HttpClient.Call> begun = calls.post(url.url(), headers, request.body(), settings.timeout());
        if (begun.isEmpty()) {
            resting = true;
            return CompletableFuture.completedFuture(
                    Outcome.returned(items.size(), "other calls hold the node's memory or connections"));
        }
        HttpClient.Call call = begun.get();
        Posted posted = new Posted(url, url.begin(context.nowNanos()), items);
        running.add(call);
        var unused = call.written().thenRun(sent);
        return call.result()
                .thenApplyAsync(
                        result -> {
                            running.remove(call);
                            return outcome(posted, result);
                        },
                        context.serial());
    }

    @Override
    public void abort() {
        List.copyOf(running).forEach(HttpClient.Call::abort);
    }

    /** The URLs take turns. One has room, because the loop has asked. */
    private HandlerUrl nextUrl() {
        long nowNanos = context.nowNanos();
        HandlerUrl url =
                urls.stream().filter(one -> one.room(nowNanos) > 0).findFirst().orElseThrow();
        urls.remove(url);
        urls.add(url);
        return url;
    }

    /** A handler may skip an id that it has processed, so other items get another id. */
    private static String idOf(List<ItemKey> items) {
        if (items.size() == 1) {
            return items.get(0).id();
        }
        Hasher all = Hashing.sha256().newHasher();
        items.forEach(item -> all.putUnencodedChars(item.id()).putChar(' '));
        return "batch-" + all.hash().toString().substring(0, 32);
    }

    private Outcome outcome(Posted posted, HttpResult result) {
        long nowNanos = context.nowNanos();
        int count = posted.items().size();
        if (result.end() == HttpResult.End.ABANDONED) {
            posted.call().end();
            resting = true;
            // Without a problem, this node has closed the call.
            return Outcome.cutOff(
                    count,
                    result.problem(),
                    result.problem().isEmpty()
                            ? Math.max(
                                    0,
                                    settings.timeout().toMillis()
                                            - posted.call().millisUntil(nowNanos))
                            : 0);
        }
        if (result.end() == HttpResult.End.COMPLETE && result.status() / 100 == 2) {
            boolean ofLambda = format.isLambda()
                    || LambdaResponses.isOfAFunction(posted.url().url(), result);
            return answered(
                    posted, result, ofLambda ? LambdaResponses.read(result, posted.items()) : Outcome.delivered(count));
        }
        String error = result.describe(posted.url().url());
        if (result.end() == HttpResult.End.NOT_SENT) {
            posted.call().gotNoConnection(nowNanos);
            return Outcome.returned(count, error);
        }
        return (isOverloaded(result) ? failed.refused(posted.first(), nowNanos) : Optional.<Duration>empty())
                .map(time -> refused(posted, result, time))
                .orElseGet(() -> answered(posted, result, Outcome.failed(count, error, result.body())));
    }

    /** The items stay away for longer each time, so that others get the next calls. */
    private Outcome refused(Posted posted, HttpResult result, Duration refusedFor) {
        posted.call().refused(posted.first(), context.nowNanos());
        if (result.retryAfterMillis() > 0) {
            posted.url().pause(result.retryAfterMillis(), context.nowNanos());
        }
        long holdMillis = Math.max(result.retryAfterMillis(), refusedFor.toMillis()) + HOLD_MILLIS_MIN;
        return Outcome.postponed(
                posted.items().size(), result.describe(posted.url().url()), Math.min(HOLD_MILLIS_MAX, holdMillis));
    }

    private Outcome answered(Posted posted, HttpResult result, Outcome outcome) {
        if (outcome.count(Outcome.Result.DELIVERED) == 0) {
            return charged(posted, result, whollyFailed(posted, result, outcome));
        }
        List<String> failedBefore = posted.call().succeeded();
        Outcome charged = charged(posted, result, outcome);
        for (String id : posted.ids(outcome, Outcome.Result.DELIVERED)) {
            if (failed.delivered(id)) {
                posted.url().attempts().record(0, FAILURES_OF_A_WRONG_SEARCH, context.nowNanos());
            }
        }
        if (posted.url().attempts().blamesItems()) {
            failedBefore.forEach(failed::markBad);
            posted.ids(outcome, Outcome.Result.FAILED).forEach(failed::markBad);
        }
        return charged;
    }

    /** Postpones the failed items that are not to use up an attempt. */
    private Outcome charged(Posted posted, HttpResult result, Outcome outcome) {
        long nowNanos = context.nowNanos();
        AttemptBudget attempts = posted.url().attempts();
        List<String> doubtful = posted.ids(outcome, Outcome.Result.FAILED).stream()
                .filter(id -> !isBad(posted.url(), id, result))
                .toList();
        int unexpected = 0;
        for (String id : doubtful) {
            unexpected += failed.failedWith(id, result.status()) ? 1 : 0;
        }
        attempts.record(outcome.count(Outcome.Result.DELIVERED), unexpected, nowNanos);
        if (doubtful.isEmpty() || (!posted.url().isFailing() && attempts.blamesItems())) {
            return outcome;
        }
        Set<String> spared =
                doubtful.stream().filter(id -> !attempts.trySpend(nowNanos)).collect(Collectors.toSet());
        List<Outcome.Result> results = IntStream.range(0, posted.items().size())
                .mapToObj(i -> spared.contains(posted.items().get(i).id())
                        ? Outcome.Result.POSTPONED
                        : outcome.results().get(i))
                .toList();
        return spared.isEmpty() ? outcome : new Outcome(results, outcome.error(), outcome.response(), SPARED_MILLIS);
    }

    private boolean isBad(HandlerUrl url, String id, HttpResult result) {
        return result.status() == UNPROCESSABLE || (!url.isDown() && failed.isBad(id, result.status()));
    }

    /** A known bad item says nothing about the URL, or the last attempts of many would stop the pipe. */
    private Outcome whollyFailed(Posted posted, HttpResult result, Outcome outcome) {
        long nowNanos = context.nowNanos();
        int count = posted.items().size();
        boolean alone = outcome.count(Outcome.Result.FAILED) == 1;
        if (!failsBesideAWorkingOne(posted.url())
                && posted.items().stream().anyMatch(item -> isBad(posted.url(), item.id(), result))) {
            posted.call().end();
        } else {
            boolean mayGoOn = result.end() == HttpResult.End.BROKEN || result.status() == GATEWAY_TIMEOUT;
            posted.call().failed(posted.first(), alone, mayGoOn ? posted.call().millisUntil(nowNanos) : 0, nowNanos);
            if (!failed.hasFailed(posted.first())) {
                posted.url().failedNewItem();
            }
        }
        if (failsBesideAWorkingOne(posted.url())) {
            return Outcome.returned(count, outcome.error());
        }
        if (!alone || count == 1) {
            failed.halve(posted.items());
        }
        if (alone) {
            return outcome;
        }
        // After a timeout the handler may still work on them.
        return result.end() == HttpResult.End.BROKEN
                ? Outcome.postponed(
                        count,
                        outcome.error(),
                        Math.min(HOLD_MILLIS_MAX, posted.call().millisUntil(nowNanos)))
                : Outcome.returned(count, outcome.error());
    }

    private boolean failsBesideAWorkingOne(HandlerUrl url) {
        return url.isFailing() && urls.stream().anyMatch(other -> !other.isFailing());
    }

    /** A proxy answers 502 for a handler that is down. Lambda's emulator does for one that has exited, and says so. */
    private static boolean isOverloaded(HttpResult result) {
        return result.status() == 429
                || result.status() == 503
                || (result.status() == 502
                        && !JsonObjects.parseValue(result.body()).has("errorType"));
    }
}
