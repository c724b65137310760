package io.sluice.cluster.placement;

import static io.sluice.cluster.harness.Relocations.request;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.api.v1.Message;
import io.sluice.api.v1.QueueServiceGrpc;
import io.sluice.api.v1.ReceiveMessageResponse;
import io.sluice.api.v1.Relocation;
import io.sluice.api.v1.RelocationState;
import io.sluice.client.SluiceClient;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterExtension;
import io.sluice.cluster.harness.ClusterPlan;
import io.sluice.cluster.harness.Endpoint;
import io.sluice.cluster.harness.NodeProcess;
import io.sluice.cluster.harness.Operator;
import io.sluice.cluster.harness.Placements;
import io.sluice.cluster.harness.Relocations;
import io.sluice.cluster.harness.Relocations.Step;
import io.sluice.cluster.harness.Requests;
import io.sluice.cluster.harness.Topics;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Queues relocate on five nodes while they are used, leaders die, and operators interfere. */
@Tag("operations")
final class RelocationFaultsTest {
    private static final int RELOCATIONS = Integer.getInteger("relocations", 20);
    private static final List<Step> STEPS = List.of(Step.RECORDED, Step.COPYING, Step.HANDING_OVER, Step.ENDING);

    /**
     * In each round. The deduplication ids of five minutes are copied too, so at a steady full rate each relocation
     * would take two cores longer than the one before, and soon minutes.
     */
    private static final Duration FULL_RATE = Duration.ofSeconds(2);

    /** So many messages take some seconds to copy. */
    private static final int BACKLOG = 4_000;

    private static final int BODY_BYTES = 20_000;

    /** A node that keeps restarting for that long would lose its replicas. */
    @RegisterExtension
    static final ClusterExtension CLUSTER =
            ClusterExtension.of(() -> ClusterPlan.of(5).with("SLUICE_CLUSTER_REPAIR_AFTER", "1h"));

    private final Cluster cluster = CLUSTER.get();
    private final Operator operator = new Operator(cluster);
    private final Placements placements = new Placements(cluster);
    private final Relocations relocations = new Relocations(cluster);
    private final SluiceClient client = cluster.client();

    @BeforeEach
    void stopBalancing() {
        placements.until("five data tablets", () -> cluster.tablets().size() >= 6);
        operator.awaitSettled();
        operator.run("cluster balance off");
    }

    @AfterEach
    void noNodeHasEndedByItself() throws IOException {
        client.close();
        assertThat(cluster.reasonsForEnding()).isEmpty();
    }

    @Test
    @Timeout(1800)
    void aBusyQueueLosesNothingWhileLeadersDie() {
        try (BusyFifoQueue load = new BusyFifoQueue(cluster, "killed")) {
            for (int round = 0; round < RELOCATIONS; round++) {
                load.keepFullRateFor(FULL_RATE);
                load.awaitProgress();
                // Three parties and four steps give all twelve pairs; their second turn has the other direction.
                relocateAndKill(load.queue, round % 2 == 0, round % 3, STEPS.get((round + round / 12) % 4));
                if (round % 5 == 2) {
                    relocations.complete(request(load.deadLetterQueue, round % 2 == 0));
                }
            }
            load.finish();
        }
        assertThat(cluster.awaitConverged()).isEmpty();
    }

    /** @param party whose leader dies: 0 for the source, 1 for the target, 2 for the catalog */
    private void relocateAndKill(String queue, boolean dedicated, int party, Step step) {
        long fromNanos = System.nanoTime();
        Relocation begun = relocations.begin(request(queue, dedicated)).orElseThrow();
        int tablet = List.of(begun.getFromTabletId(), begun.getToTabletId(), 0).get(party);
        NodeProcess victim = placements.leaderOf(tablet);
        Step seen = step == Step.RECORDED ? step : Step.of(relocations.awaitStep(begun, step));
        victim.kill();
        victim.start();
        relocations.awaitCompleted(begun);
        System.out.printf(
                "t%d to t%d: killed the leader of t%d at %s, aimed at %s; ended after %,d ms%n",
                begun.getFromTabletId(),
                begun.getToTabletId(),
                tablet,
                seen,
                step,
                Duration.ofNanos(System.nanoTime() - fromNanos).toMillis());
        operator.awaitSettled();
    }

    @Test
    @Timeout(600)
    void withoutFaultsCallsOnlyWait() {
        try (BusyFifoQueue load = new BusyFifoQueue(cluster, "calm")) {
            for (int round = 0; round < 4; round++) {
                load.awaitProgress();
                load.takeLongestMillis();
                IntStream.range(0, 4).forEach(_ -> load.awaitProgress());
                long beforeMillis = load.takeLongestMillis();
                relocations.complete(request(load.queue, round % 2 == 0));
                load.awaitProgress();
                System.out.printf(
                        "the longest call: %,d ms before a relocation, %,d ms during it%n",
                        beforeMillis, load.takeLongestMillis());
            }
            load.finish();
        }
    }

    @Test
    @Timeout(300)
    void receiptsRequestIdsAndLongPollsGoOn() throws Exception {
        String url = cluster.createQueue("going-on", Map.of());
        Endpoint one = cluster.endpoints().getFirst();
        Endpoint other = cluster.endpoints().getLast();
        for (boolean dedicated : List.of(true, false)) {
            String id = Requests.send(one, url, "before", "send-" + dedicated);
            var receive = Requests.receive(url, 20)
                    .setRequestId("receive-" + dedicated)
                    .build();
            Message held = one.queues().receiveMessage(receive).getMessages(0);
            Future<ReceiveMessageResponse> poll = QueueServiceGrpc.newFutureStub(other.channel())
                    .receiveMessage(Requests.receive(url, 20).build());

            relocations.complete(request("going-on", dedicated));

            assertThat(Requests.send(other, url, "before", "send-" + dedicated)).isEqualTo(id);
            assertThat(other.queues().receiveMessage(receive).getMessagesList()).containsExactly(held);
            assertThat(Requests.counters(one, url)).containsExactly(0L, 1L, 0L);
            Requests.delete(one, url, held.getReceiptHandle());
            Requests.send(one, url, "after");
            assertThat(poll.get().getMessagesList()).map(Message::getBody).containsExactly("after");
            Requests.delete(other, url, poll.get().getMessages(0).getReceiptHandle());
            assertThat(Requests.counters(other, url)).containsExactly(0L, 0L, 0L);
        }
    }

    @Test
    @Timeout(600)
    void aCancellationLeavesOneQueueAndADeletionNone() {
        NumberedBacklog backlog = new NumberedBacklog(client, "interrupted").fill(BACKLOG, BODY_BYTES);
        interrupt("interrupted", relocations::cancel);
        backlog.assertWhole();

        backlog.fill(BACKLOG, BODY_BYTES);
        interrupt("interrupted", client.queues()::deleteQueue);
        assertThat(client.queues().listQueues("interrupted")).isEmpty();
        client.queues().createQueue("interrupted");
        assertThat(Topics.depth(client, "interrupted")).isZero();
    }

    /** Requires that the target ends as a spare tablet. */
    private void interrupt(String queue, Consumer<String> interruption) {
        Relocation begun = relocations.begin(request(queue, true)).orElseThrow();
        relocations.awaitPartlyCopied(begun);
        interruption.accept(queue);
        Relocation ended = relocations.awaitStep(begun, Step.ENDED);
        assertThat(ended.getState()).isEqualTo(RelocationState.RELOCATION_STATE_CANCELLED);
        placements.until("a spare target", () -> placements.ownedBy("spare").contains(begun.getToTabletId()));
        assertThat(placements.ownedBy("queue " + queue)).isEmpty();
    }

    @Test
    @Timeout(600)
    void anAbandonedTargetLeavesTheQueueWhole() {
        NumberedBacklog backlog = new NumberedBacklog(client, "stranded");
        relocations.complete(request("stranded", 1));
        backlog.fill(BACKLOG, BODY_BYTES);
        List<NodeProcess> outsiders = placements.outsiders(1);
        int target = IntStream.rangeClosed(2, 5)
                .filter(tablet -> placements.holders(tablet).contains(outsiders.getFirst()))
                .findFirst()
                .orElseThrow();
        NodeProcess second = placements.holders(target).stream()
                .filter(node -> node != outsiders.getFirst())
                .findFirst()
                .orElseThrow();

        Relocation begun = relocations.begin(request("stranded", target)).orElseThrow();
        relocations.awaitPartlyCopied(begun);
        List.of(outsiders.getFirst(), second).forEach(NodeProcess::kill);
        placements.until(
                "the outage", () -> operator.attempt("tablet abandon " + target).exitCode() == 0);
        backlog.sendBatch(BODY_BYTES);
        assertThat(operator.run("tablet abandon " + target + " --accept-data-loss"))
                .doesNotContain("stranded");

        assertThat(relocations.awaitStep(begun, Step.ENDED).getState())
                .isEqualTo(RelocationState.RELOCATION_STATE_CANCELLED);
        operator.awaitSettled();
        relocations.complete(request("stranded", target));
        backlog.assertWhole();
    }
}
