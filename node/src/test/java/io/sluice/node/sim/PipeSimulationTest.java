package io.sluice.node.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.sluice.api.v1.ConsumerGroupServiceGrpc;
import io.sluice.api.v1.SetPipePausedRequest;
import io.sluice.node.command.Command;
import io.sluice.node.command.ConsumerCommand;
import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.TabletCommand;
import io.sluice.node.model.DeliveryBatch;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.queue.Outgoing;
import io.sluice.node.model.stream.Pipe;
import io.sluice.node.model.stream.ShardPosition;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Seeded simulations of pipes; {@code -Dsim.pipes=N} runs more seeds. */
@Tag("seeded")
final class PipeSimulationTest {
    static LongStream seeds() {
        return LongStream.of(Seeds.first("sim.pipes", 4));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void eachKindOfPipeKeepsItsGuarantees(long seed) {
        assertThat(new PipeSimulation(seed).runWithFaults().kills()).isPositive();
    }

    @Test
    void aSeedRepeatsItsRun() {
        assertThat(new PipeSimulation(2).runWithFaults()).isEqualTo(new PipeSimulation(2).runWithFaults());
    }

    /** {@code -Dsim.pipeSteps=1} tries every step. */
    @Test
    void aNodeMayEndBeforeAnyStep() {
        int stride = Integer.getInteger("sim.pipeSteps", 23);
        int step = 1;
        while (new PipeSimulation(1).runWithKillAt(step)) {
            step += stride;
        }

        assertThat(step).isGreaterThan(200);
    }

    @ParameterizedTest
    @EnumSource
    void aPlantedBugIsCaught(PlantedBug bug) {
        // With some seeds another check notices the bug first.
        assertThat(LongStream.rangeClosed(1, 8)
                        .anyMatch(seed -> failure(bug, seed).contains(bug.noticedAs)))
                .as(bug.noticedAs)
                .isTrue();
    }

    /** Empty if the run passes. */
    private static String failure(PlantedBug bug, long seed) {
        PipeSimulation simulation = new PipeSimulation(seed);
        simulation.cluster.mistake = command -> bug.apply(command, simulation.cluster.router.random);
        Throwable thrown = catchThrowable(simulation::runWithFaults);
        return thrown == null ? "" : String.valueOf(thrown.getMessage());
    }

    @Test
    void aBatchThatHasEndedTwoNodesPausesItsPipeAndNoOther() {
        PipeCluster cluster = new PipeCluster(1);
        AtomicInteger ends = new AtomicInteger();
        cluster.whileSending = (node, body) -> {
            if (body.startsWith("deadly")) {
                ends.incrementAndGet();
                cluster.kill(node);
            }
        };
        for (String name : List.of("deadly", "harmless")) {
            cluster.createQueue(name, 0);
            cluster.createPipe(PipeCluster.ofQueue(name), name, handler -> handler);
            cluster.send(name, List.of(name + " 1"));
        }

        cluster.pass(300_000);

        assertThat(ends).hasValue(2);
        assertThat(cluster.pipes()).filteredOn(Pipe::paused).singleElement().satisfies(pipe -> {
            assertThat(pipe.name()).isEqualTo("deadly");
            assertThat(pipe.lastError()).contains("two nodes have ended");
        });

        cluster.whileSending = (node, body) -> {};
        cluster.call(
                ConsumerGroupServiceGrpc.getSetPipePausedMethod(),
                SetPipePausedRequest.newBuilder()
                        .setSourceQueueName("deadly")
                        .setPipeName("deadly")
                        .build());
        cluster.pass(30_000);
        assertThat(cluster.handler("deadly").processed).hasSize(1);
    }

    @Test
    void restartsInTurnGiveAHandlerALongJobTwiceAtMost() {
        PipeCluster cluster = new PipeCluster(1);
        List<String> names =
                IntStream.range(0, 6).mapToObj(number -> "jobs" + number).toList();
        for (String name : names) {
            cluster.createQueue(name, 1);
            cluster.handler(name).outage = SimulatedHandler.Outage.HANGS;
            cluster.createPipe(PipeCluster.ofQueue(name), name, handler -> handler.setTimeoutSeconds(600));
            cluster.send(name, List.of("long job"));
        }

        for (int node = 0; node < 3; node++) {
            cluster.pass(15_000);
            cluster.restart(node);
        }
        cluster.pass(15_000);

        assertThat(names).allMatch(name -> cluster.handler(name).calls <= 2);

        names.forEach(name -> assertThat(cluster.stored("dead-" + name)).isEmpty());
    }

    /** Each changes what the workers ask of the cluster. */
    enum PlantedBug {
        DELETES_RETURNED_MESSAGES("at least once, of-queue"),
        COUNTS_RETURNS_AS_ATTEMPTS("of-"),
        DELIVERS_WITHOUT_A_CURSOR("once in the queue"),
        SENDS_WITHOUT_KEYS("once through the links"),
        LOGS_NO_PLAN("in exactly one object"),
        SKIPS_A_RECORD("of-stream");

        private final String noticedAs;

        PlantedBug(String noticedAs) {
            this.noticedAs = noticedAs;
        }

        Command apply(Command command, SeededRandom random) {
            if (command instanceof QueueCommand.ChangeVisibility change && change.unseen()) {
                return returning(change);
            }
            if (this == SENDS_WITHOUT_KEYS
                    && command instanceof QueueCommand.Send send
                    && send.messages().get(0).groupId().isEmpty()) {
                return new QueueCommand.Send(
                        send.queue(),
                        send.messages().stream()
                                .map(one -> new Outgoing(one.payload(), one.sizeBytes(), one.delayMillis()))
                                .toList());
            }
            if (this == LOGS_NO_PLAN && command instanceof ConsumerCommand.PlanBatch) {
                return new TabletCommand.NoOp();
            }
            if (this == SKIPS_A_RECORD
                    && command instanceof ConsumerCommand.Checkpoint given
                    && given.group().equals("pipe:of-stream")) {
                return new ConsumerCommand.Checkpoint(
                        given.stream(),
                        given.group(),
                        given.member(),
                        given.fencingNumber(),
                        new ShardPosition(
                                given.position().shard(), given.position().next() + 1),
                        given.after());
            }
            if (this == DELIVERS_WITHOUT_A_CURSOR && command instanceof TabletCommand.Deliver deliver) {
                return new TabletCommand.Deliver(new DeliveryBatch(
                        new ResourceId(1_000L + random.below(1 << 20)),
                        deliver.batch().items(),
                        deliver.batch().targets()));
            }
            return command;
        }

        private Command returning(QueueCommand.ChangeVisibility change) {
            return switch (this) {
                case DELETES_RETURNED_MESSAGES ->
                    new QueueCommand.Delete(
                            change.queue(),
                            change.changes().stream()
                                    .map(QueueCommand.VisibilityChange::receipt)
                                    .toList());
                case COUNTS_RETURNS_AS_ATTEMPTS ->
                    new QueueCommand.ChangeVisibility(change.queue(), change.changes(), true, "");
                default -> change;
            };
        }
    }
}
