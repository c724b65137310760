package io.sluice.cluster.verbs;

import static io.sluice.cluster.verbs.QueueFixture.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.sluice.client.BrowseOptions;
import io.sluice.client.MessageTrace;
import io.sluice.client.MoveInfo;
import io.sluice.client.MoveOptions;
import io.sluice.client.OutgoingMessage;
import io.sluice.client.QueueClient;
import io.sluice.client.ReceiveOptions;
import io.sluice.client.SluiceClient;
import io.sluice.client.SluiceException;
import io.sluice.client.TraceEntry;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterExtension;
import io.sluice.cluster.harness.Requests;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** The calls of {@link QueueClient} that need more than a plain queue. */
@Tag("api")
final class QueueClientApiTest {
    @RegisterExtension
    static final ClusterExtension CLUSTER = ClusterExtension.shared();

    private final Cluster cluster = CLUSTER.get();
    private final QueueFixture fixture = new QueueFixture(cluster);
    private final SluiceClient client = cluster.client();
    private final QueueClient queues = client.queues();

    @AfterEach
    void close() {
        client.close();
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void listsTheSourcesOfADeadLetterQueue() {
        String dead = "client-sources-dead";
        fixture.create(dead);
        fixture.createSource("client-sources-b", dead);
        fixture.createSource("client-sources-a", dead);

        assertThat(paths(queues.deadLetterSources(dead)))
                .containsExactly("/000000000000/client-sources-a", "/000000000000/client-sources-b");
        var first = queues.deadLetterSources(dead, 1, "");
        var second =
                queues.async().deadLetterSources(dead, 5, first.nextToken()).join();
        assertThat(paths(first.urls())).containsExactly("/000000000000/client-sources-a");
        assertThat(paths(second.urls())).containsExactly("/000000000000/client-sources-b");
        assertThat(queues.deadLetterSources("client-sources-a")).isEmpty();
    }

    /** The host and port of a URL are those of the node that answered. */
    private static List<String> paths(List<String> urls) {
        return urls.stream().map(url -> URI.create(url).getPath()).toList();
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void tellsWhatBefellAMessage() {
        String url = cluster.createQueue(
                "client-traced", Map.of("TraceRetentionPeriod", "3600", "VisibilityTimeout", "600"));
        String id = queues.send(url, OutgoingMessage.of("body")).messageId();
        assertThat(queues.receive(
                        url, ReceiveOptions.upTo(1).withConsumer("worker").withWait(Duration.ofSeconds(20))))
                .hasSize(1);

        MessageTrace trace = queues.trace(url, id);

        var message = queues.browse(url, BrowseOptions.upTo(1)).messages().get(0);
        Instant received = Objects.requireNonNull(message.lastReceived());
        assertThat(trace.kept()).isTrue();
        assertThat(trace.entries())
                .containsExactly(
                        new TraceEntry("SENT", message.sent(), 0, null, ""),
                        new TraceEntry("LEASED", received, 1, received.plusSeconds(600), "worker"));
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void startsListsAndCancelsMoves() {
        String dead = Requests.arn("client-moved-dead");
        String target = Requests.arn("client-moved-target");
        fixture.create("client-moved-dead");
        fixture.create("client-moved-target");
        fixture.createSource("client-moved", "client-moved-dead");
        // So many that the move, at one a second, runs until it is cancelled.
        fixture.sendDeadLetters("client-moved", "client-moved-dead", 200);
        Instant before = queues.browse("client-moved-dead", BrowseOptions.upTo(1))
                .messages()
                .get(0)
                .sent();

        String handle = queues.startMove(dead, MoveOptions.to(target).atMost(1));

        eventually(() -> assertThat(queues.listMoves(dead, 1).get(0).moved()).isPositive());
        MoveInfo running = queues.listMoves(dead, 1).get(0);
        assertThat(running.status()).isEqualTo("RUNNING");
        assertThat(running.taskHandle()).isEqualTo(handle);
        assertThat(running.destinationArn()).isEqualTo(target);
        assertThat(running.messagesPerSecond()).isOne();
        assertThat(running.toMove()).isEqualTo(200);
        var arrived = queues.browse("client-moved-target", BrowseOptions.upTo(1));
        assertThat(arrived.messages()).isNotEmpty();
        assertThat(running.started()).isBetween(before, arrived.at());

        assertThat(queues.cancelMove(handle)).isBetween(running.moved(), 199L);
        eventually(() -> assertThat(queues.async().listMoves(dead, 10).join())
                .extracting(MoveInfo::status, MoveInfo::taskHandle)
                .containsExactly(tuple("CANCELLED", "")));

        assertThat(queues.async().startMove(dead, MoveOptions.back()).join()).isNotEmpty();
        eventually(() -> assertThat(fixture.bodies("client-moved")).isNotEmpty());

        queues.deleteQueue("client-moved-dead");
        eventually(() -> assertThatThrownBy(() -> queues.cancelMove(handle))
                .isInstanceOfSatisfying(
                        SluiceException.Rejected.class,
                        rejected -> assertThat(rejected.code()).isEqualTo("ResourceNotFoundException")));
    }
}
