package io.sluice.node.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.sluice.api.v1.CreateStreamRequest;
import io.sluice.api.v1.GetRecordsResponse;
import io.sluice.api.v1.GetShardIteratorRequest;
import io.sluice.api.v1.PutRecordRequest;
import io.sluice.api.v1.Shard;
import io.sluice.api.v1.ShardFilter;
import io.sluice.api.v1.ShardRecord;
import io.sluice.api.v1.SplitShardRequest;
import io.sluice.api.v1.StreamServiceGrpc;
import io.sluice.api.v1.UpdateStreamOptionsRequest;
import io.sluice.node.command.Command;
import io.sluice.node.machine.assembly.CutTablet;
import io.sluice.node.machine.assembly.Machines;
import io.sluice.node.machine.assembly.TabletCuts;
import io.sluice.node.model.TabletId;
import io.sluice.node.state.Tx;
import io.sluice.node.state.View;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What readers of a stream see after a restore. Two clusters with the same history stand for a backup. */
final class RestoredStreamTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final Cluster original = new Cluster();
    private final Cluster restored = new Cluster();

    @Test
    void recordsKeepTheirNumbersAndTimesAndTheRetentionThatWasLeft() {
        restored.pass(Duration.ofHours(23));
        restored.restoreAfter(Duration.ofDays(30));
        restored.restoreAfter(Duration.ofDays(400));

        assertThat(restored.after(original.saved, "AT").getRecordsList())
                .isEqualTo(original.after(original.saved, "AT").getRecordsList())
                .hasSize(1);
        restored.pass(Duration.ofHours(1));
        assertThat(restored.after(original.saved, "AT").getRecordsList()).isEmpty();
    }

    @Test
    void aCheckpointBeyondTheRestorePointSkipsNothing() {
        original.put("lost");
        String checkpoint = original.put("lost too");
        restored.restoreAfter(MINUTE);
        assertThat(restored.after(checkpoint, "AFTER").getRecordsList()).isEmpty();

        List<String> numbers = List.of(restored.put("a"), restored.put("b"), restored.put("c"));

        assertThat(numbers).isSorted().allMatch(number -> number.compareTo(checkpoint) > 0 && number.length() == 56);
        assertThat(numbersOf(restored.after(checkpoint, "AFTER"))).isEqualTo(numbers);
        assertThat(numbersOf(restored.after(numbers.get(0), "AFTER"))).isEqualTo(numbers.subList(1, 3));
        assertThat(numbersOf(restored.after(original.saved, "AT")))
                .startsWith(original.saved)
                .hasSize(4);
    }

    @Test
    void aPermanentIteratorBeyondTheRestorePointSkipsNothing() {
        String iterator = original.after(original.put("lost"), "AT").getNextShardIterator();
        restored.restoreAfter(MINUTE);
        String number = restored.put("a");

        GetRecordsResponse first = restored.read(iterator);

        assertThat(numbersOf(first)).containsExactly(number);
        assertThat(restored.read(first.getNextShardIterator()).getRecordsList()).isEmpty();
    }

    @Test
    void anIteratorThatTheOriginalGaveAfterTheRestoreSkipsNothing() {
        restored.restoreAfter(MINUTE);
        original.pass(MINUTE.multipliedBy(2));
        String iterator = original.after(original.put("lost"), "AT").getNextShardIterator();
        restored.pass(MINUTE.multipliedBy(2));
        String number = restored.put("a");

        GetRecordsResponse first = restored.read(iterator);

        assertThat(numbersOf(first)).containsExactly(number);
        assertThatThrownBy(() -> original.read(first.getNextShardIterator())).hasMessageContaining("restored later");
    }

    @Test
    void twoRestoresOfOneBackupShareNoNumber() {
        original.restoreAfter(MINUTE);
        String earlier = original.put("a");
        restored.restoreAfter(MINUTE.multipliedBy(2));
        String later = restored.put("b");

        assertThat(later).isGreaterThan(earlier);
        assertThat(numbersOf(restored.after(earlier, "AFTER"))).containsExactly(later);
        assertThatThrownBy(() -> original.after(later, "AFTER")).hasMessageContaining("restored later");
    }

    @Test
    void aShardThatBothClustersHaveMadeSharesNoNumber() {
        original.split();
        String checkpoint = original.put("lost");
        restored.restoreAfter(Duration.ofHours(1));
        restored.split();
        String number = restored.put("a");

        assertThat(number).isGreaterThan(checkpoint);
        assertThat(numbersOf(restored.after(checkpoint, "AFTER"))).containsExactly(number);
        List<Shard> shards = restored.router.await(restored.node.shards(ShardFilter.newBuilder()));
        assertThat(shards.get(0).getSequenceNumberRange().getEndingSequenceNumber())
                .isLessThan(shards.get(1).getSequenceNumberRange().getStartingSequenceNumber());
    }

    private static List<String> numbersOf(GetRecordsResponse page) {
        return page.getRecordsList().stream()
                .map(ShardRecord::getSequenceNumber)
                .toList();
    }

    private static final class Cluster {
        final SimulatedRouter router =
                new SimulatedRouter(1, Machines::create, MemoryReplicaStore::new, (command, reply, rows) -> {});
        final String saved;
        SimulatedStreams node = new SimulatedStreams(router, 0);
        private String shard = "";
        private int restores;

        Cluster() {
            router.form();
            router.await(node.call(
                    StreamServiceGrpc.getCreateStreamMethod(),
                    CreateStreamRequest.newBuilder()
                            .setStreamName("s")
                            .setShardCount(1)
                            .build()));
            router.await(node.call(
                    StreamServiceGrpc.getUpdateStreamOptionsMethod(),
                    UpdateStreamOptionsRequest.newBuilder()
                            .setStreamName("s")
                            .setPermanentIterators(true)
                            .build()));
            saved = put("saved");
        }

        void restoreAfter(Duration downtime) {
            long pointMillis = router.tasks.nowMillis();
            pass(downtime);
            new TabletCuts(IntStream.range(0, 3)
                            .mapToObj(number -> new Replicas(router, new TabletId(number)))
                            .toList())
                    .begin(pointMillis, router.tasks.nowMillis());
            node = new SimulatedStreams(router, ++restores);
        }

        void pass(Duration time) {
            router.await(router.pause(time.toMillis()));
        }

        void split() {
            router.await(node.call(
                    StreamServiceGrpc.getSplitShardMethod(),
                    SplitShardRequest.newBuilder()
                            .setStreamName("s")
                            .setShardToSplit(shard)
                            .setNewStartingHashKey("1000")
                            .build()));
            pass(MINUTE.multipliedBy(10));
        }

        String put(String data) {
            var stored = router.await(node.call(
                    StreamServiceGrpc.getPutRecordMethod(),
                    PutRecordRequest.newBuilder()
                            .setStreamName("s")
                            .setPartitionKey("k")
                            .setData(ByteString.copyFromUtf8(data))
                            .build()));
            shard = stored.getShardId();
            return stored.getSequenceNumber();
        }

        /** Reads the shard of the last put. */
        GetRecordsResponse after(String number, String type) {
            return read(router.await(node.call(
                            StreamServiceGrpc.getGetShardIteratorMethod(),
                            GetShardIteratorRequest.newBuilder()
                                    .setStreamName("s")
                                    .setShardId(shard)
                                    .setShardIteratorType(type + "_SEQUENCE_NUMBER")
                                    .setStartingSequenceNumber(number)
                                    .build()))
                    .getShardIterator());
        }

        GetRecordsResponse read(String iterator) {
            return router.await(node.records(iterator, 100));
        }
    }

    private record Replicas(SimulatedRouter router, TabletId id) implements CutTablet {
        @Override
        public <R> R read(Function<View, R> read) {
            return router.tablet(id).leader().orElseThrow().store().read(read);
        }

        @Override
        public void write(Consumer<Tx> write) {
            router.tablet(id)
                    .replicas
                    .forEach(replica -> replica.store().write(tx -> {
                        write.accept(tx);
                        return true;
                    }));
        }

        @Override
        public void apply(Command command) {
            router.await(router.send(id, command));
        }
    }
}
