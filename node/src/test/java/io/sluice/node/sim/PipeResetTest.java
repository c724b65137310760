package io.sluice.node.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.api.v1.ConsumerGroupServiceGrpc;
import io.sluice.api.v1.CreatePipeRequest;
import io.sluice.api.v1.CreateStreamQueueRequest;
import io.sluice.api.v1.ResetConsumerGroupRequest;
import io.sluice.api.v1.SetPipePausedRequest;
import io.sluice.api.v1.ShardReset;
import io.sluice.api.v1.StreamQueueServiceGrpc;
import io.sluice.node.command.ConsumerCommand;
import io.sluice.node.command.ConsumerQuery;
import io.sluice.node.command.ConsumerReply;
import io.sluice.node.command.TabletCommand;
import io.sluice.node.machine.PayloadFilter;
import io.sluice.node.machine.assembly.Machines;
import io.sluice.node.model.Format;
import io.sluice.node.model.TabletId;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** After a reset a pipe delivers all from the new position on, as many records as the reset has reported. */
final class PipeResetTest {
    private PipeCluster cluster = new PipeCluster(1);

    @ParameterizedTest
    @ValueSource(strings = {"q", "q.fifo"})
    void aQueueGetsWhatAnEarlierResetHasSkipped(String queue) {
        pipeTo(queue);
        put("early");
        setPaused(true);
        put("skipped");
        reset("pipe:p", "LATEST", "");
        setPaused(false);
        put("late");
        assertThat(cluster.stored(queue)).hasSize(40);

        assertThat(reset("pipe:p", "TRIM_HORIZON", "")).isEqualTo(60);

        assertThat(cluster.stored(queue).stream().skip(40))
                .containsExactlyInAnyOrderElementsOf(Stream.of("early", "skipped", "late")
                        .flatMap(word -> texts(word).stream())
                        .toList());
    }

    @Test
    void eachResetOfAShardRepeatsItOnceEvenIfCheckpointsAreLost() {
        pipeTo("q");
        put("early");
        long repeated = reset("pipe:p", "TRIM_HORIZON", "shardId-000000000001");
        cluster.mistake = command -> command instanceof ConsumerCommand.Checkpoint ? new TabletCommand.NoOp() : command;
        repeated += reset("pipe:p", "TRIM_HORIZON", "shardId-000000000001");
        put("late");
        IntStream.range(0, 3).forEach(cluster::kill);
        cluster.pass(30_000);

        assertThat(repeated).isPositive();
        assertThat(cluster.stored("q")).hasSize(40 + (int) repeated);
    }

    @Test
    void aQueueOnAStreamAndAHandlerGetTheirRecordsAgain() {
        cluster.createStream("s");
        var queue = CreateStreamQueueRequest.newBuilder().setQueueName("work");
        queue.addStreamConfigurationListBuilder().setStreamArn(PipeSimulation.STREAM_ARN);
        cluster.call(StreamQueueServiceGrpc.getCreateQueueMethod(), queue.build());
        cluster.createPipe(PipeCluster.ofStream("s"), "h", handler -> handler.setBatchSize(1));
        put("early");

        assertThat(reset("pipe:queue:work", "TRIM_HORIZON", "")).isEqualTo(20);
        assertThat(reset("pipe:h", "TRIM_HORIZON", "")).isEqualTo(20);

        assertThat(cluster.references()).hasSize(40);
        assertThat(cluster.handler("h").calls).isEqualTo(40);
    }

    @Test
    void beforeTheUpgradeAResetThatAQueueWouldIgnoreIsRefused() {
        cluster = new PipeCluster(1, () -> Machines.create(PayloadFilter.Maker.UNSEALED, Format.LOWEST_SERVED));
        cluster.router.format = Format.LOWEST_SERVED;
        pipeTo("q");
        put("early");

        assertThatThrownBy(() -> reset("pipe:p", "TRIM_HORIZON", "")).hasMessageContaining("cluster finalize");
        assertThat(reset("pipe:p", "LATEST", "")).isZero();
        var describe = new ConsumerQuery.Describe(cluster.pipes().get(0).source(), "pipe:p");
        var group = (ConsumerReply.Described) cluster.await(cluster.router.query(TabletId.CATALOG, describe, 0));
        assertThat(group.leases()).as("as the earlier rules write them").allMatch(lease -> lease.cursorId() == 0);
    }

    private void pipeTo(String queue) {
        cluster.createStream("s");
        cluster.createQueue(queue, 0);
        CreatePipeRequest.Builder request = PipeCluster.ofStream("s");
        request.getPipeBuilder().setPipeName("p").setQueueName(queue);
        cluster.call(ConsumerGroupServiceGrpc.getCreatePipeMethod(), request.build());
    }

    private void put(String word) {
        cluster.put("s", texts(word));
        cluster.pass(10_000);
    }

    private static List<String> texts(String word) {
        return IntStream.range(0, 20).mapToObj(number -> word + " k" + number).toList();
    }

    private void setPaused(boolean paused) {
        cluster.call(
                ConsumerGroupServiceGrpc.getSetPipePausedMethod(),
                SetPipePausedRequest.newBuilder()
                        .setStreamName("s")
                        .setPipeName("p")
                        .setPaused(paused)
                        .build());
        cluster.pass(3_000);
    }

    /** Returns how many records it reports as repeated. */
    private long reset(String group, String type, String shard) {
        var request = ResetConsumerGroupRequest.newBuilder()
                .setStreamName("s")
                .setGroupName(group)
                .setShardId(shard);
        request.getPositionBuilder().setType(type);
        var response = cluster.call(ConsumerGroupServiceGrpc.getResetConsumerGroupMethod(), request.build());
        cluster.pass(10_000);
        return response.getShardsList().stream()
                .mapToLong(ShardReset::getRepeatedRecords)
                .sum();
    }
}
