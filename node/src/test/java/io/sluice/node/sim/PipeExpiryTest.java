package io.sluice.node.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.api.v1.ConsumerGroupServiceGrpc;
import io.sluice.api.v1.CreateDeliveryStreamRequest;
import io.sluice.api.v1.CreateStreamRequest;
import io.sluice.api.v1.FirehoseServiceGrpc;
import io.sluice.api.v1.SetDeliveryStreamPausedRequest;
import io.sluice.api.v1.SetPipePausedRequest;
import io.sluice.api.v1.StreamServiceGrpc;
import io.sluice.api.v1.UpdateShardCountRequest;
import io.sluice.node.command.StreamQuery;
import io.sluice.node.command.StreamReply;
import io.sluice.node.model.TabletId;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A pipe counts each record that has expired undelivered, in whichever shard. */
final class PipeExpiryTest {
    private static final Duration OVER_A_DAY = Duration.ofHours(26);

    private final PipeCluster cluster = new PipeCluster(1);
    private int written;

    @BeforeEach
    void createStream() {
        cluster.call(
                StreamServiceGrpc.getCreateStreamMethod(),
                CreateStreamRequest.newBuilder()
                        .setStreamName("s")
                        .setShardCount(1)
                        .build());
    }

    @Test
    void closedShardsThatExpireWhileTheClusterIsDownAreCounted() {
        createFailingPipe();
        putIntoThreeLayouts();

        IntStream.range(0, 3).forEach(cluster::kill);
        cluster.jump(OVER_A_DAY);
        cluster.pass(40_000);

        assertThat(cluster.expiredRecords("h")).isEqualTo(60);
    }

    @Test
    void aReshardForgetsNoShardBeforeThePipeHasCountedIt() {
        createFailingPipe();
        putIntoThreeLayouts();

        IntStream.range(0, 3).forEach(cluster::kill);
        cluster.jump(OVER_A_DAY);
        scaleTo(2);
        cluster.pass(40_000);

        assertThat(cluster.expiredRecords("h")).isEqualTo(60);
    }

    @Test
    void aPausedPipeCountsTheChildrenOfItsShard() {
        createFailingPipe();
        cluster.call(
                ConsumerGroupServiceGrpc.getSetPipePausedMethod(),
                SetPipePausedRequest.newBuilder()
                        .setStreamName("s")
                        .setPipeName("h")
                        .setPaused(true)
                        .build());
        cluster.pass(5_000);
        putIntoThreeLayouts();

        cluster.jump(OVER_A_DAY);
        cluster.pass(40_000);

        assertThat(cluster.expiredRecords("h")).isEqualTo(60);
    }

    @Test
    void soDoesAPausedDeliveryStream() {
        var request = CreateDeliveryStreamRequest.newBuilder()
                .setDeliveryStreamName("files")
                .setDeliveryStreamType("KinesisStreamAsSource");
        request.getKinesisStreamSourceConfigurationBuilder().setKinesisStreamArn(PipeSimulation.STREAM_ARN);
        request.getExtendedS3DestinationConfigurationBuilder().setBucketArn("arn:aws:s3:::lake");
        cluster.call(FirehoseServiceGrpc.getCreateDeliveryStreamMethod(), request.build());
        cluster.call(
                FirehoseServiceGrpc.getSetDeliveryStreamPausedMethod(),
                SetDeliveryStreamPausedRequest.newBuilder()
                        .setDeliveryStreamName("files")
                        .setPaused(true)
                        .build());
        cluster.pass(5_000);
        putIntoThreeLayouts();

        cluster.jump(OVER_A_DAY);
        cluster.pass(40_000);

        assertThat(cluster.expiredRecords("firehose:files")).isEqualTo(60);
    }

    @Test
    void aReshardForgetsTheExpiredShardsThatAllPipesHavePassed() {
        createFailingPipe();
        putIntoThreeLayouts();
        cluster.jump(OVER_A_DAY);
        cluster.pass(40_000);

        scaleTo(2);

        var describe = new StreamQuery.Describe(cluster.pipes().get(0).source(), true);
        var stream = (StreamReply.Described) cluster.await(cluster.router.query(TabletId.CATALOG, describe, 0));
        assertThat(stream.shards()).as("the last one and its children").hasSize(3);
    }

    @Test
    void aShardIsNotPassedWhileItsLeaderCannotTellWhatHasExpired() {
        createFailingPipe();
        putIntoThreeLayouts();

        IntStream.range(0, 3).forEach(cluster::kill);
        cluster.jump(OVER_A_DAY);
        cluster.router.failingQueries = query -> query instanceof StreamQuery.Lag;
        cluster.pass(40_000);
        cluster.router.failingQueries = query -> false;
        cluster.pass(40_000);

        assertThat(cluster.expiredRecords("h")).isEqualTo(60);
    }

    @Test
    void aReplicaThatSeemsToHaveEndedFinishesNoShard() {
        putIntoThreeLayouts();
        cluster.router.failingQueries = query -> query instanceof StreamQuery.Read;
        cluster.router.localReplies = reply -> reply instanceof StreamReply.Batches read
                ? new StreamReply.Batches(List.of(), 1, read.nowMillis(), true)
                : reply;
        cluster.createPipe(PipeCluster.ofStream("s"), "h", handler -> handler);
        cluster.pass(10_000);
        cluster.router.failingQueries = query -> false;
        cluster.router.localReplies = reply -> reply;
        cluster.pass(20_000);

        assertThat(cluster.handler("h").processed).hasSize(60);
    }

    @Test
    void whatHadExpiredBeforeThePipeWasCreatedIsNotCounted() {
        putIntoThreeLayouts();
        cluster.jump(OVER_A_DAY);
        put();

        cluster.createPipe(PipeCluster.ofStream("s"), "h", handler -> handler);
        cluster.pass(40_000);

        assertThat(cluster.handler("h").processed).hasSize(20);
        assertThat(cluster.expiredRecords("h")).isZero();
    }

    private void createFailingPipe() {
        cluster.handler("h").outage = SimulatedHandler.Outage.REFUSES_CONNECTIONS;
        cluster.createPipe(PipeCluster.ofStream("s"), "h", handler -> handler);
    }

    private void putIntoThreeLayouts() {
        put();
        scaleTo(2);
        put();
        scaleTo(1);
        put();
    }

    private void put() {
        cluster.put(
                "s",
                IntStream.range(written, written + 20)
                        .mapToObj(key -> "good k" + key)
                        .toList());
        written += 20;
        cluster.pass(3_000);
    }

    private void scaleTo(int shards) {
        cluster.call(
                StreamServiceGrpc.getUpdateShardCountMethod(),
                UpdateShardCountRequest.newBuilder()
                        .setStreamName("s")
                        .setTargetShardCount(shards)
                        .setScalingType("UNIFORM_SCALING")
                        .build());
    }
}
