package io.sluice.node.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.MethodDescriptor;
import io.sluice.api.v1.ChildShard;
import io.sluice.api.v1.CreateStreamRequest;
import io.sluice.api.v1.DecreaseStreamRetentionPeriodRequest;
import io.sluice.api.v1.GetRecordsResponse;
import io.sluice.api.v1.ListShardsRequest;
import io.sluice.api.v1.ListShardsResponse;
import io.sluice.api.v1.PutRecordRequest;
import io.sluice.api.v1.Shard;
import io.sluice.api.v1.ShardFilter;
import io.sluice.api.v1.StreamServiceGrpc;
import io.sluice.api.v1.UpdateShardCountRequest;
import io.sluice.api.v1.UpdateStreamOptionsRequest;
import io.sluice.node.api.stream.ShardIds;
import io.sluice.node.command.Command;
import io.sluice.node.command.ConsumerCommand;
import io.sluice.node.command.ConsumerQuery;
import io.sluice.node.command.ConsumerReply;
import io.sluice.node.command.Reply;
import io.sluice.node.command.TabletCommand;
import io.sluice.node.machine.assembly.Machines;
import io.sluice.node.machine.part.Journal;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.stream.GroupMember;
import io.sluice.node.model.stream.LeaseState;
import io.sluice.node.model.stream.ShardLease;
import io.sluice.node.model.stream.ShardPosition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A permanent stream with more shards than its map holds. */
@Tag("ci")
final class ShardArchiveTest {
    private static final ResourceId STREAM = new ResourceId(1);
    private static final int RESHARDS = 16;
    private static final int SHARDS = 500 + RESHARDS / 2 * 1_500;

    private final SimulatedRouter router =
            new SimulatedRouter(1, Machines::create, MemoryReplicaStore::new, (command, reply, rows) -> {});
    private final SimulatedStreams node = new SimulatedStreams(router, 0);

    @Test
    void everyShardStaysReadableUntilTheRetentionIsShortened() {
        createPermanentStream();
        List<Long> times = new ArrayList<>();
        for (int round = 0; round < RESHARDS; round++) {
            times.add(router.tasks.nowMillis());
            call(
                    StreamServiceGrpc.getPutRecordMethod(),
                    PutRecordRequest.newBuilder()
                            .setStreamName("s")
                            .setPartitionKey("k" + round)
                            .setExplicitHashKey("0")
                            .build());
            router.await(router.pause(Duration.ofDays(2).toMillis()));
            call(
                    StreamServiceGrpc.getUpdateShardCountMethod(),
                    UpdateShardCountRequest.newBuilder()
                            .setStreamName("s")
                            .setScalingType("UNIFORM_SCALING")
                            .setTargetShardCount(round % 2 == 0 ? 1_000 : 500)
                            .build());
        }

        assertThat(listAll())
                .isEqualTo(IntStream.range(0, SHARDS).mapToObj(ShardIds::of).toList());
        assertThat(router.await(node.shards(
                        ShardFilter.newBuilder().setType("AT_TIMESTAMP").setTimestamp(times.get(2)))))
                .map(Shard::getShardId)
                .isEqualTo(IntStream.range(1_500, 2_000).mapToObj(ShardIds::of).toList());
        assertThat(keysOfFirstLineage())
                .isEqualTo(IntStream.range(0, RESHARDS)
                        .mapToObj(round -> "k" + round)
                        .toList());

        send(new ConsumerCommand.Create(STREAM, "g", List.of()));
        send(new ConsumerCommand.Join(STREAM, "g", new GroupMember(1, "m", 3_000)));
        assertThat(finishAllShards())
                .isEqualTo(IntStream.range(0, SHARDS).boxed().toList());
        send(new ConsumerCommand.Restart(
                STREAM,
                "g",
                IntStream.range(1_500, 2_000)
                        .mapToObj(shard -> new ShardPosition(shard, 1))
                        .toList()));
        assertThat(finishAllShards())
                .isEqualTo(IntStream.range(1_500, SHARDS).boxed().toList());

        checkShorterRetentionTrims();
    }

    private void checkShorterRetentionTrims() {
        call(
                StreamServiceGrpc.getDecreaseStreamRetentionPeriodMethod(),
                DecreaseStreamRetentionPeriodRequest.newBuilder()
                        .setStreamName("s")
                        .setRetentionPeriodHours(24)
                        .build());
        router.await(router.send(new TabletId(1), new TabletCommand.Sweep(STREAM)));
        boolean trimmed = router.tablet(new TabletId(1))
                .leader()
                .orElseThrow()
                .store()
                .read(view -> new Journal(view, STREAM, 0).isEmpty());
        assertThat(trimmed).isTrue();
    }

    private void createPermanentStream() {
        router.form();
        call(
                StreamServiceGrpc.getCreateStreamMethod(),
                CreateStreamRequest.newBuilder()
                        .setStreamName("s")
                        .setShardCount(500)
                        .build());
        call(
                StreamServiceGrpc.getUpdateStreamOptionsMethod(),
                UpdateStreamOptionsRequest.newBuilder()
                        .setStreamName("s")
                        .setUnlimitedRetention(true)
                        .build());
    }

    private List<String> listAll() {
        List<String> ids = new ArrayList<>();
        ListShardsRequest.Builder request = ListShardsRequest.newBuilder().setStreamName("s");
        do {
            ListShardsResponse page = call(StreamServiceGrpc.getListShardsMethod(), request.build());
            page.getShardsList().forEach(shard -> ids.add(shard.getShardId()));
            request.setNextToken(page.getNextToken());
        } while (!request.getNextToken().isEmpty());
        return ids;
    }

    private List<String> keysOfFirstLineage() {
        List<String> keys = new ArrayList<>();
        Optional<String> shard = Optional.of("0");
        while (shard.isPresent()) {
            GetRecordsResponse page =
                    router.await(node.oldest(shard.get()).thenCompose(iterator -> node.records(iterator, 10)));
            page.getRecordsList().forEach(record -> keys.add(record.getPartitionKey()));
            shard = page.getChildShardsList().stream()
                    .map(ChildShard::getShardId)
                    .findFirst();
        }
        return keys;
    }

    /** Returns the shards that the group was given, sorted. */
    private List<Integer> finishAllShards() {
        List<Integer> given = new ArrayList<>();
        while (true) {
            List<ShardLease> owned = ((ConsumerReply.Described) router.await(
                            router.query(TabletId.CATALOG, new ConsumerQuery.Assignment(STREAM, "g", 1), 0)))
                    .leases();
            if (owned.isEmpty()) {
                return given.stream().sorted().toList();
            }
            assertThat(owned).as("no child beside its parent").hasSizeLessThanOrEqualTo(1_000);
            owned.forEach(lease -> given.add(lease.shard()));
            send(new ConsumerCommand.Release(owned.stream()
                    .map(lease -> new ConsumerCommand.Checkpoint(
                            STREAM,
                            "g",
                            1,
                            lease.fencingNumber(),
                            new ShardPosition(lease.shard(), 1),
                            LeaseState.DONE))
                    .toList()));
        }
    }

    private void send(Command command) {
        assertThat(router.await(router.send(TabletId.CATALOG, command))).isNotInstanceOf(Reply.Rejected.class);
    }

    private <Q, R> R call(MethodDescriptor<Q, R> method, Q request) {
        return router.await(node.call(method, request));
    }
}
