package io.sluice.client.cli;

import static io.sluice.api.v1.RelocationState.RELOCATION_STATE_CANCELLED;
import static io.sluice.api.v1.RelocationState.RELOCATION_STATE_COMPLETED;
import static io.sluice.api.v1.RelocationState.RELOCATION_STATE_RUNNING;
import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.stub.StreamObserver;
import io.sluice.api.v1.CancelRelocationRequest;
import io.sluice.api.v1.CancelRelocationResponse;
import io.sluice.api.v1.DescribePlacementRequest;
import io.sluice.api.v1.DescribePlacementResponse;
import io.sluice.api.v1.GetQueueAttributesRequest;
import io.sluice.api.v1.GetQueueAttributesResponse;
import io.sluice.api.v1.PlacementServiceGrpc.PlacementServiceImplBase;
import io.sluice.api.v1.PlanRelocationsRequest;
import io.sluice.api.v1.PlanRelocationsResponse;
import io.sluice.api.v1.QueuePlacement;
import io.sluice.api.v1.QueueServiceGrpc.QueueServiceImplBase;
import io.sluice.api.v1.RelocateQueueRequest;
import io.sluice.api.v1.RelocateQueueResponse;
import io.sluice.api.v1.Relocation;
import io.sluice.api.v1.RelocationState;
import io.sluice.client.cli.Terminal.Ended;
import io.sluice.client.cli.support.ExitCode;
import java.io.IOException;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How the verbs follow relocation 5, of the queue orders from tablet 1 to 2. */
@Timeout(60)
final class RelocateTest {
    private static final String ARN = "arn:aws:sqs:us-east-1:111122223333:orders";
    private static final Relocation RUNNING = Relocation.newBuilder()
            .setNumber(5)
            .setQueueName("orders")
            .setAccount("111122223333")
            .setFromTabletId(1)
            .setToTabletId(2)
            .setState(RELOCATION_STATE_RUNNING)
            .setDetail("copying")
            .setTotalBytes(2048)
            .build();

    @RegisterExtension
    private final Terminal terminal = new Terminal();

    /** What DescribePlacement shows, call by call. The last one stays. */
    private final Queue<Relocation> shown = new ConcurrentLinkedQueue<>();

    private final List<String> asked = new CopyOnWriteArrayList<>();
    private volatile int tablet = 1;

    @Test
    void itShowsEachStepAndWaitsForTheEnd() throws IOException {
        Relocation earlier =
                ended(RELOCATION_STATE_CANCELLED, "").toBuilder().setNumber(4).build();
        Relocation closing =
                RUNNING.toBuilder().setDetail("closing").setCopiedBytes(2048).build();

        Ended ended =
                run("relocate orders --tablet 2 -o json", earlier, closing, ended(RELOCATION_STATE_COMPLETED, ""));

        assertThat(ended.code()).isZero();
        assertThat(ended.json().get("state").asText()).isEqualTo("completed");
        assertThat(ended.err().lines())
                .containsExactly(
                        "queue orders relocates from tablet 1 to 2 (0 B of 2 KiB): copying",
                        "queue orders relocates from tablet 1 to 2 (2 KiB of 2 KiB): closing");
    }

    @Test
    void aCancelledRelocationFailsWithItsReason() throws IOException {
        Ended ended = run("relocate orders --dedicated", ended(RELOCATION_STATE_CANCELLED, "the target is full"));

        assertThat(ended.code()).isEqualTo(ExitCode.ERROR);
        assertThat(ended.err()).contains("stays on tablet 1: the target is full");
    }

    @ParameterizedTest
    @CsvSource({"2, 0", "1, 1"})
    void afterAnotherRelocationTheTabletTellsTheOutcome(int now, int exitCode) throws IOException {
        tablet = now;
        Relocation later = RUNNING.toBuilder()
                .setNumber(6)
                .setQueueName("other")
                .setFromTabletId(2)
                .build();

        assertThat(run("relocate orders --dedicated", later).code()).isEqualTo(exitCode);
    }

    @Test
    void theWaitEndsButNotTheRelocation() throws IOException {
        Ended late = run("relocate orders --shared --timeout 0", RUNNING);

        assertThat(late.code()).isEqualTo(ExitCode.CONDITION);
        assertThat(late.err()).contains("still relocates");
        assertThat(run("relocate orders --shared --no-wait").out()).contains("relocates from tablet 1 to 2");
    }

    @ParameterizedTest
    @CsvSource({"RELOCATION_STATE_CANCELLED, 0", "RELOCATION_STATE_COMPLETED, 4"})
    void aCancellationFailsIfItCameTooLate(RelocationState end, int exitCode) throws IOException {
        assertThat(run("relocate orders --cancel", RUNNING, ended(end, "")).code())
                .isEqualTo(exitCode);
    }

    @Test
    void aUrlKeepsItsAccount() throws IOException {
        run("relocate http://localhost/111122223333/orders --dedicated --no-wait");

        assertThat(asked).containsExactly(ARN);
    }

    @ParameterizedTest
    @ValueSource(strings = {"relocate orders", "relocate orders --dedicated --tablet 2", "rebalance --measure 0"})
    void anUnclearRequestIsRefused(String words) throws IOException {
        assertThat(run(words).code()).isEqualTo(ExitCode.USAGE);
        assertThat(asked).isEmpty();
    }

    @Test
    void rebalancingChangesNothingUnlessAsked() throws IOException {
        assertThat(run("rebalance").out()).contains("orders", "--apply");
        assertThat(asked).isEmpty();
    }

    @Test
    void rebalancingStopsAtTheFirstFailure() throws IOException {
        assertThat(run("rebalance --apply", ended(RELOCATION_STATE_CANCELLED, ""))
                        .code())
                .isEqualTo(ExitCode.ERROR);
        assertThat(asked).containsExactly(ARN);
    }

    @Test
    void topicsStayWhereTheyAre() {
        Ended ended = terminal.run("topic", "relocate", "events", "--dedicated");

        assertThat(ended.code()).isEqualTo(ExitCode.USAGE);
        assertThat(ended.err()).contains("topics stay where they are");
    }

    private static Relocation ended(RelocationState state, String detail) {
        return RUNNING.toBuilder().setState(state).setDetail(detail).build();
    }

    private Ended run(String words, Relocation... later) throws IOException {
        shown.addAll(List.of(later));
        String node = terminal.serve(new Placement(), new Queues());
        return terminal.run(("queue " + words + " --endpoints " + node).split(" "));
    }

    private static <R> void answer(StreamObserver<R> out, R response) {
        out.onNext(response);
        out.onCompleted();
    }

    private final class Placement extends PlacementServiceImplBase {
        @Override
        public void relocateQueue(RelocateQueueRequest request, StreamObserver<RelocateQueueResponse> out) {
            asked.add(request.getQueue());
            answer(
                    out,
                    RelocateQueueResponse.newBuilder().setRelocation(RUNNING).build());
        }

        @Override
        public void cancelRelocation(CancelRelocationRequest request, StreamObserver<CancelRelocationResponse> out) {
            answer(
                    out,
                    CancelRelocationResponse.newBuilder().setRelocation(RUNNING).build());
        }

        @Override
        public void describePlacement(DescribePlacementRequest request, StreamObserver<DescribePlacementResponse> out) {
            Relocation next = shown.size() > 1 ? shown.remove() : shown.element();
            answer(
                    out,
                    DescribePlacementResponse.newBuilder().setRelocation(next).build());
        }

        @Override
        public void planRelocations(PlanRelocationsRequest request, StreamObserver<PlanRelocationsResponse> out) {
            var plan = PlanRelocationsResponse.newBuilder();
            plan.addRelocationsBuilder().setQueueName("orders").setQueueArn(ARN).setToTabletId(2);
            plan.addRelocationsBuilder()
                    .setQueueName("mail")
                    .setQueueArn("mail")
                    .setToTabletId(3);
            answer(out, plan.build());
        }
    }

    private final class Queues extends QueueServiceImplBase {
        @Override
        public void getQueueAttributes(
                GetQueueAttributesRequest request, StreamObserver<GetQueueAttributesResponse> out) {
            answer(
                    out,
                    GetQueueAttributesResponse.newBuilder()
                            .putAttributes("QueueArn", ARN)
                            .setPlacement(QueuePlacement.newBuilder().setTabletId(tablet))
                            .build());
        }
    }
}
