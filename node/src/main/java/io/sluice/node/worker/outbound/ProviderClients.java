package io.sluice.node.worker.outbound;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.google.common.base.Suppliers;
import com.linecorp.armeria.client.ClientFactory;
import com.linecorp.armeria.client.ClientFactoryBuilder;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.sluice.node.api.topic.Push;
import io.sluice.node.api.topic.Sms;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;

/**
 * All ways out, each opened on first use. Without a provider, a message fails or is captured. Callers bound how many
 * attempts are on their way.
 */
public final class ProviderClients implements Providers, AutoCloseable {
    private static final int BLOCKING_THREADS = 8;

    /** Providers want their connections kept. */
    private static final Duration IDLE = Duration.ofMinutes(30);

    /** A call on a connection that its server is just closing would fail. Gunicorn closes one after two seconds. */
    private static final Duration HANDLER_IDLE = Duration.ofSeconds(1);

    private static final Duration PING = Duration.ofMinutes(1);

    private final ProviderConfig config;
    private final AddressGuard guard;
    private final List<HttpPoster> opened = new CopyOnWriteArrayList<>();
    private final Supplier<HttpPoster> toEndpoints;
    private final Supplier<HttpPoster> toProviders;
    private final Supplier<HttpPoster> toHandlers;
    private final Optional<Mailer> mailer;
    private final Optional<SmppClient> smpp;
    private final PushClient push;
    private final ExecutorService mailing =
            Executors.newFixedThreadPool(BLOCKING_THREADS, new DefaultThreadFactory("smtp", true));
    private final ExecutorService texting =
            Executors.newFixedThreadPool(BLOCKING_THREADS, new DefaultThreadFactory("smpp", true));

    public ProviderClients(ProviderConfig config, AddressGuard guard) {
        this.config = config;
        this.guard = guard;
        this.toEndpoints = Suppliers.memoize(() -> open(HttpPoster.guardedBy(guard)));
        this.toHandlers =
                Suppliers.memoize(() -> open(HttpPoster.guardedBy(guard).idleTimeout(HANDLER_IDLE)));
        this.toProviders = Suppliers.memoize(() -> open(keptOpen()));
        this.mailer = config.smtp().map(server -> new Mailer(server, config));
        this.smpp = config.sms()
                .filter(server -> server.url().getScheme().equals("smpp"))
                .map(server -> new SmppClient(server, config.timeout(), config.smsInParts()));
        this.push = new PushClient(toProviders, () -> new HttpPoster(keptOpen(), config), config.push());
    }

    private static ClientFactoryBuilder keptOpen() {
        return ClientFactory.builder().idleTimeout(IDLE).pingInterval(PING);
    }

    public HttpClient handlers() {
        return (url, headers, body, timeout, memory) -> toHandlers.get().call(url, headers, body, timeout, memory);
    }

    @Override
    public Optional<String> smsProblem() {
        return config.sms().isPresent() ? Optional.empty() : lacking("SMS", "smsUrl");
    }

    @Override
    public Optional<String> pushProblem(String platform) {
        return push.serves(platform) ? Optional.empty() : lacking(platform, PushClient.setting(platform));
    }

    /** Empty if messages are captured. Without a setting, Sluice has no client for the service. */
    private Optional<String> lacking(String service, String setting) {
        return Optional.of(
                        setting.isEmpty()
                                ? "Sluice cannot send to " + service
                                : "the cluster has no provider for " + service + "; its operator must set topics."
                                        + setting)
                .filter(reason -> !config.captures());
    }

    private static CompletableFuture<Answer> unsent(Optional<String> problem, String message) {
        return CompletableFuture.completedFuture(
                problem.map(Answer::refused).orElseGet(() -> Answer.captured(message)));
    }

    @Override
    public boolean maySendFrom(String number) {
        return config.sms().isEmpty()
                || number.equals(config.smsSender())
                || config.smsOriginationNumbers().contains(number);
    }

    @Override
    public Optional<String> credentialProblem(String platform, String credential) {
        return push.credentialProblem(platform, credential);
    }

    @Override
    public boolean mayPost(URI url) {
        return guard.mayAllow(url);
    }

    @Override
    public String smsSender() {
        return config.smsSender();
    }

    @Override
    public CompletableFuture<Answer> post(URI url, Map<String, String> headers, byte[] body, Runnable written) {
        return toEndpoints.get().post(url, headers, body, written);
    }

    @Override
    public CompletableFuture<Answer> send(Mailer.Mail mail) {
        return mailer.map(smtp -> CompletableFuture.supplyAsync(() -> smtp.send(mail), mailing))
                .orElseGet(() -> unsent(
                        lacking("email", "smtpUrl"),
                        "To: " + mail.to() + "\nSubject: " + mail.subject() + "\n\n" + mail.text()));
    }

    @Override
    public CompletableFuture<Answer> send(Sms sms) {
        if (smpp.isPresent()) {
            return CompletableFuture.supplyAsync(() -> smpp.get().send(sms), texting);
        }
        return config.sms()
                .map(gateway -> toGateway(gateway, sms))
                .orElseGet(
                        () -> unsent(smsProblem(), "To: " + sms.to() + "\nFrom: " + sms.from() + "\n\n" + sms.text()));
    }

    @Override
    public CompletableFuture<Answer> send(Push notification) {
        return push.serves(notification.platform())
                ? push.send(notification).thenApply(Answer::unlessBodyReportsFailure)
                : unsent(pushProblem(notification.platform()), notification.toString());
    }

    private CompletableFuture<Answer> toGateway(ProviderConfig.Login gateway, Sms sms) {
        Map<String, String> headers = new HashMap<>(Map.of("content-type", "application/json; charset=utf-8"));
        if (!gateway.password().isEmpty()) {
            headers.put("authorization", "Bearer " + gateway.password());
        }
        String body = JsonNodeFactory.instance
                .objectNode()
                .put("id", sms.id())
                .put("to", sms.to())
                .put("from", sms.from())
                .put("text", sms.text())
                .toString();
        return toProviders
                .get()
                .post(gateway.url(), headers, body.getBytes(StandardCharsets.UTF_8))
                .thenApply(answer -> switch (answer.status()) {
                    case 401 -> Answer.of(Answer.Verdict.TEMPORARY, 401, "the gateway refuses the operator's token");
                    case 410 -> answer.as(Answer.Verdict.GONE);
                    default -> answer.unlessBodyReportsFailure();
                });
    }

    private HttpPoster open(ClientFactoryBuilder builder) {
        HttpPoster poster = new HttpPoster(builder, config);
        opened.add(poster);
        return poster;
    }

    @Override
    public void close() {
        mailing.shutdownNow();
        texting.shutdownNow();
        opened.forEach(HttpPoster::close);
        smpp.ifPresent(SmppClient::close);
        push.close();
    }
}
