package io.sluice.node.worker.topic;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.sluice.node.api.encryption.PayloadCipher;
import io.sluice.node.api.message.Payloads;
import io.sluice.node.api.secret.SecretSeal;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.edge.queue.FakeRouter;
import io.sluice.node.leader.topic.Sender;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.Downtimes;
import io.sluice.node.model.JournalBatch;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.topic.AttemptOutcome;
import io.sluice.node.model.topic.DeliveryKind;
import io.sluice.node.model.topic.OutboundDelivery;
import io.sluice.node.model.topic.Subscriber;
import io.sluice.node.model.topic.SubscriptionVersion;
import io.sluice.node.model.topic.TopicSettings;
import io.sluice.node.worker.outbound.AddressGuard;
import io.sluice.node.worker.outbound.NoProviders;
import io.sluice.node.worker.outbound.ProviderClients;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** When a delivery is given up. */
final class SubscriptionSenderTest {
    private static final long DAY_MILLIS = 86_400_000;
    private static final EnvelopeSigner SIGNER = new EnvelopeSigner(() -> Optional.of("00"));

    private final ProviderClients providers =
            new ProviderClients(NoProviders.CONFIG, new AddressGuard(List.of("127.0.0.1/32")));
    private final FakeRouter router = new FakeRouter();
    private final AtomicInteger requests = new AtomicInteger();
    private volatile int status = 200;
    private HttpServer endpoint;
    private Sender sender;

    @BeforeEach
    void start() throws IOException {
        endpoint = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        endpoint.createContext("/", exchange -> {
            requests.incrementAndGet();
            exchange.getRequestBody().readAllBytes();
            exchange.getResponseHeaders().add("Retry-After", "60");
            exchange.sendResponseHeaders(status, -1);
            exchange.close();
        });
        endpoint.start();
        sender = sender("http", "http://127.0.0.1:" + endpoint.getAddress().getPort());
    }

    @AfterEach
    void stop() {
        providers.close();
        endpoint.stop(0);
    }

    @Test
    void nothingIsSentAfterARestoreOrBeforeTheNodeKnowsOfNone() {
        assertThat(sender.isPaused()).isFalse();
        router.origin = Optional.empty();
        assertThat(sender.isPaused()).isTrue();
        router.origin = Optional.of(new CatalogReply.Origin("original", Downtimes.NONE, true));
        assertThat(sender.isPaused()).isTrue();
    }

    @Test
    void aDeliveryMayWaitForAnyTimeWhileItsEndpointSucceeds() {
        assertThat(attemptOnDay(30, 0)).isEqualTo(AttemptOutcome.DELIVERED);
    }

    @Test
    void oldDeliveriesFailWithoutARequestOnlyAfterADayOfFailures() {
        status = 503;
        assertThat(attemptOnDay(10, 0)).isEqualTo(AttemptOutcome.RETRYING);
        status = 200;
        assertThat(attemptOnDay(10, 0)).isEqualTo(AttemptOutcome.DELIVERED);
        status = 503;
        assertThat(attemptOnDay(12, 0)).isEqualTo(AttemptOutcome.RETRYING);

        assertThat(attemptOnDay(14, 0)).isEqualTo(AttemptOutcome.FAILED);
        assertThat(attemptOnDay(14, 0)).isEqualTo(AttemptOutcome.FAILED);
        assertThat(requests).hasValue(3);
    }

    @Test
    void anEndpointThatAsksForAPauseDoesNotUseUpTheLastRetry() {
        status = 429;
        assertThat(attemptOnDay(0, 3)).isEqualTo(AttemptOutcome.RETRYING);
        status = 503;
        assertThat(attemptOnDay(0, 4)).isEqualTo(AttemptOutcome.FAILED);
    }

    /** Of a delivery that has been due since day 0. */
    private AttemptOutcome attemptOnDay(int day, int earlierAttempts) {
        Bytes payload = Payloads.encode("text".getBytes(UTF_8), new byte[0], List.of(), "", "", "", "");
        return sender.send(
                        new OutboundDelivery(1, DeliveryKind.NOTIFICATION, 0, earlierAttempts, payload.size()),
                        new JournalBatch(1, 1, 0, payload),
                        day * DAY_MILLIS,
                        () -> {})
                .join()
                .attempt()
                .outcome();
    }

    private Sender sender(String protocol, String address) {
        DeliveryParts parts = new DeliveryParts(
                router,
                "us-east-1",
                "",
                Optional.empty(),
                SIGNER,
                Optional.empty(),
                Optional.empty(),
                providers,
                SecretSeal.none(),
                () -> 0,
                new PayloadCipher());
        return new SubscriptionSender(
                new SendingTopic(parts, new ResourceId(1), new TopicSettings("000000000000", "t", new TreeMap<>())),
                new TabletId(1),
                new SubscriptionVersion(
                        1,
                        new Subscriber("000000000000", "", protocol, address, "00"),
                        new TreeMap<>(),
                        0,
                        Long.MAX_VALUE));
    }
}
