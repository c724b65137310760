package io.sluice.cluster.harness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.api.v1.CancelRelocationRequest;
import io.sluice.api.v1.DescribePlacementRequest;
import io.sluice.api.v1.PlacementServiceGrpc;
import io.sluice.api.v1.PlacementServiceGrpc.PlacementServiceBlockingStub;
import io.sluice.api.v1.RelocateQueueRequest;
import io.sluice.api.v1.RelocateQueueResponse;
import io.sluice.api.v1.Relocation;
import io.sluice.api.v1.RelocationState;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/** Relocates queues through any node that runs, and watches the steps. */
public record Relocations(Cluster cluster) {
    private static final Duration CALL = Duration.ofSeconds(15);
    private static final Duration ENDED_WITHIN = Duration.ofMinutes(10);

    /** What an operator can see of a relocation, in order. */
    public enum Step {
        RECORDED,
        COPYING,
        HANDING_OVER,
        ENDING,
        ENDED;

        public static Step of(Relocation relocation) {
            if (relocation.getState() != RelocationState.RELOCATION_STATE_RUNNING) {
                return ENDED;
            }
            return switch (relocation.getDetail()) {
                case "copying" -> COPYING;
                case "handing the queue over" -> HANDING_OVER;
                case "ending" -> ENDING;
                default -> RECORDED;
            };
        }
    }

    /** To a tablet of its own, or else to a shared one. */
    public static RelocateQueueRequest request(String queue, boolean dedicated) {
        RelocateQueueRequest.Builder request = RelocateQueueRequest.newBuilder().setQueue(queue);
        return (dedicated ? request.setDedicated(true) : request.setShared(true)).build();
    }

    public static RelocateQueueRequest request(String queue, int tablet) {
        return RelocateQueueRequest.newBuilder()
                .setQueue(queue)
                .setTabletId(tablet)
                .build();
    }

    public static PlacementServiceBlockingStub stub(Endpoint endpoint) {
        return PlacementServiceGrpc.newBlockingStub(endpoint.channel()).withDeadlineAfter(CALL);
    }

    /** Empty if the queue is there already. A refusal is thrown. */
    public Optional<Relocation> begin(RelocateQueueRequest request) {
        RelocateQueueResponse response = ask(stub -> stub.relocateQueue(request));
        return response.hasRelocation() ? Optional.of(response.getRelocation()) : Optional.empty();
    }

    /** Returns when the queue is where the request wants it. */
    public void complete(RelocateQueueRequest request) {
        begin(request).ifPresent(this::awaitCompleted);
    }

    public void cancel(String queue) {
        var request = CancelRelocationRequest.newBuilder().setQueue(queue).build();
        var unused = ask(stub -> stub.cancelRelocation(request));
    }

    public void awaitCompleted(Relocation begun) {
        Relocation ended = awaitStep(begun, Step.ENDED);
        assertThat(ended.getState()).as("%s", ended).isEqualTo(RelocationState.RELOCATION_STATE_COMPLETED);
    }

    /** Waits for this step or a later one. */
    public Relocation awaitStep(Relocation begun, Step step) {
        Duration pause = Duration.ofMillis(step == Step.ENDED ? 100 : 5);
        return awaitShown(begun, pause, shown -> Step.of(shown).compareTo(step) >= 0);
    }

    /** Waits until the target has a part of the queue, or all of it. */
    public Relocation awaitPartlyCopied(Relocation begun) {
        return awaitShown(
                begun, Duration.ofMillis(5), shown -> shown.getCopiedBytes() > 2 << 20 || Step.of(shown) == Step.ENDED);
    }

    private Relocation awaitShown(Relocation begun, Duration pause, Predicate<Relocation> wanted) {
        return await("the relocation of " + begun.getQueueName() + ", see " + cluster.directory())
                .atMost(ENDED_WITHIN)
                .pollDelay(Duration.ZERO)
                .pollInterval(pause)
                .until(this::last, shown -> shown.getNumber() == begun.getNumber() && wanted.test(shown));
    }

    /** Has no number while the catalog has no leader. */
    public Relocation last() {
        return ask(stub -> stub.describePlacement(DescribePlacementRequest.getDefaultInstance()))
                .getRelocation();
    }

    private <R> R ask(Function<PlacementServiceBlockingStub, R> call) {
        return new EachInTurn(cluster).askNode(endpoint -> call.apply(stub(endpoint)));
    }
}
