package io.sluice.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.Status;
import io.sluice.api.v1.AdminServiceGrpc;
import io.sluice.api.v1.ConsumeStreamResponse;
import io.sluice.api.v1.Lease;
import io.sluice.api.v1.ShardCheckpoint;
import io.sluice.api.v1.ShardRecord;
import io.sluice.api.v1.TransferLeaderRequest;
import io.sluice.client.ConsumerGroupClient;
import io.sluice.client.ConsumerGroupInfo;
import io.sluice.client.MessageAttribute;
import io.sluice.client.OutgoingRecord;
import io.sluice.client.PipeClient;
import io.sluice.client.ReceivedMessage;
import io.sluice.client.RecordId;
import io.sluice.client.RecordProcessor;
import io.sluice.client.SluiceClient;
import io.sluice.client.SluiceException;
import io.sluice.client.StartPosition;
import io.sluice.client.StreamConsumer;
import io.sluice.client.StreamConsumerOptions;
import io.sluice.client.StreamRecord;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterExtension;
import io.sluice.cluster.harness.ManualMember;
import io.sluice.cluster.harness.Metrics;
import io.sluice.cluster.harness.NumberedRecords;
import io.sluice.cluster.harness.Topics;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Consumer groups and pipes on a healthy cluster. */
@Tag("api")
@Tag("ci")
final class ConsumerGroupsTest {
    @RegisterExtension
    static final ClusterExtension CLUSTER = ClusterExtension.shared();

    private static final String GROUP = "g";

    private final Cluster cluster = CLUSTER.get();

    @AutoClose
    private final SluiceClient client = cluster.client();

    private final ConsumerGroupClient groups = client.consumerGroups();
    private final String stream = "grouped-" + UUID.randomUUID();
    private final List<StreamConsumer> consumers = new ArrayList<>();
    private final List<String> seen = new CopyOnWriteArrayList<>();

    /** A busy machine must not time members out. */
    private final StreamConsumerOptions options =
            StreamConsumerOptions.of(stream, GROUP).withTimeout(Duration.ofMinutes(2));

    @AfterEach
    void deleteStream() {
        closeConsumers();
        client.streams().deleteStream(stream);
        until(() -> Metrics.of(cluster).sum("sluice_stream_read_buffered_bytes") == 0);
    }

    @Test
    void anOwnerThatDoesNotHandOverIsFenced() {
        new NumberedRecords(client, stream, 2).put();
        try (ManualMember slow = member(0, GROUP)) {
            Map<Lease, List<ShardRecord>> read =
                    Stream.generate(slow::assigned).limit(2).collect(Collectors.toMap(lease -> lease, slow::read));
            try (ManualMember next = member(1, GROUP)) {
                read.forEach((lease, records) ->
                        assertThat(slow.checkpoint(lease, records.get(1))).isTrue());
                Lease old = slow.take(ConsumeStreamResponse::hasRevoking).getRevoking();
                List<ShardRecord> records = Objects.requireNonNull(read.get(old));
                Lease taken = next.assigned();

                assertThat(slow.take(ConsumeStreamResponse::hasLost).getLost()).isEqualTo(old);
                assertThat(taken.getFencingNumber()).isGreaterThan(old.getFencingNumber());
                assertThat(slow.checkpoint(old, records.get(3))).isFalse();
                assertThat(slow.checkpoint(taken, records.get(3))).isFalse();
                assertThat(next.read(taken)).isEqualTo(records.subList(2, records.size()));
                assertThat(described().lagRecords()).isEqualTo(NumberedRecords.KEYS.size() - 4);
            }
        }
    }

    @Test
    void aCheckpointCannotSkipRecords() {
        client.streams().createStream(stream, 1);
        String unsent = put("a").sequenceNumber();
        for (ShardCheckpoint.Builder bad : List.of(
                ShardCheckpoint.newBuilder().setSequenceNumber(unsent),
                ShardCheckpoint.newBuilder().setEndOfShard(true),
                ShardCheckpoint.newBuilder().setFailure("why"))) {
            try (ManualMember member = member(0, GROUP)) {
                member.send(bad.setLease(member.assigned()));
                assertThat(member.awaitEnd().getCode()).isEqualTo(Status.Code.INVALID_ARGUMENT);
            }
        }
        assertThat(described().lagRecords()).isEqualTo(1);
        assertThat(described().lag()).isPositive();
        until(() -> gauge("sluice_stream_group_lag_records") == 1 && gauge("sluice_stream_group_lag_seconds") > 0);
        assertThatThrownBy(consume(StreamConsumerOptions.of(stream, "pipe:p"))::await)
                .hasMessageContaining("groupName");
        assertThatThrownBy(consume(options.withBatch(10_001))::await).hasMessageContaining("maxRecords");
        assertThatThrownBy(consume(options.withDeadLetters("absent", 1))::await)
                .hasMessageContaining("Queue absent not found");
        assertThatThrownBy(consume(StreamConsumerOptions.of("absent", GROUP))::await)
                .hasMessageContaining("not found");
    }

    @Test
    void aResetMovesRunningMembers() {
        client.streams().createStream(stream, 1);
        put("a");
        RecordId second = put("b");
        consume(options.withStart(StartPosition.latest()));
        until(() -> groups.list(stream).contains(GROUP));
        put("c");
        awaitSeen("c");

        assertThat(groups.previewReset(stream, GROUP, "", StartPosition.at(Instant.EPOCH)))
                .containsExactly(new ConsumerGroupClient.Reset(second.shardId(), 3, 0, 3));
        groups.reset(stream, GROUP, second.shardId(), StartPosition.at(second.sequenceNumber()));
        awaitSeen("c", "b", "c");

        assertThatThrownBy(() -> groups.delete(stream, GROUP)).hasMessageContaining("has members");
        closeConsumers();
        groups.delete(stream, GROUP);
        assertThat(groups.list(stream)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ".fifo"})
    void aFailedRecordStopsItsShardUnlessThereIsAQueueForIt(String suffix) {
        client.streams().createStream(stream, 1);
        cluster.createQueue(stream + suffix, suffix.isEmpty() ? Map.of() : Map.of("FifoQueue", "true"));
        Stream.of("a", "poison", "b").forEach(this::put);
        AtomicInteger failures = new AtomicInteger();
        consume(options.withErrors(error -> failures.incrementAndGet()));
        until(() -> failures.get() >= 3);
        closeConsumers();
        assertThat(seen).containsExactly("a");

        consume(options.withDeadLetters(stream + suffix, 2));

        awaitSeen("a", "b");
        assertThat(Topics.drain(client, stream + suffix)).singleElement().satisfies(dead -> {
            assertThat(dead.body()).isEqualTo("poison");
            assertThat(dead.attributes())
                    .containsEntry("FailureReason", MessageAttribute.text("java.io.IOException: unreadable"));
        });
    }

    @Test
    void aFailedFlushRepeatsItsRecords() {
        client.streams().createStream(stream, 1);
        put("a");
        consumers.add(groups.consume(options, lease -> new RecordProcessor() {
            @Override
            public void process(StreamRecord record) {
                seen.add(record.text());
            }

            @Override
            public void flush() throws IOException {
                if (seen.size() == 1) {
                    throw new IOException("the store is down");
                }
            }
        }));
        awaitSeen("a", "a");
    }

    @Test
    void pipesFilterAndCarryAnyRecord() {
        client.streams().createStream(stream, 1);
        Map.of("all", "", "large", "{\"n\":[{\"numeric\":[\">\",1]}]}").forEach((name, filter) -> {
            cluster.createQueue(stream + name, Map.of());
            client.pipes()
                    .create(
                            PipeClient.Source.ofStream(stream),
                            PipeClient.Definition.toQueue(name, stream + name).withFilterPolicy(filter),
                            StartPosition.latest());
        });
        String longest = "x".repeat((1 << 20) - 10);
        Stream.of("{\"n\":1}", "{\"n\":2}", "\0", longest).forEach(this::put);
        String reference = put("\0".repeat(800_000)).sequenceNumber();
        until(() -> groups.list(stream).stream()
                .allMatch(group -> groups.describe(stream, group).lagRecords() == 0));

        assertThat(Topics.drain(client, stream + "large"))
                .map(ReceivedMessage::body)
                .containsExactly("{\"n\":2}");
        assertThat(Topics.drain(client, stream + "all"))
                .map(ReceivedMessage::body)
                .containsExactly("{\"n\":1}", "{\"n\":2}", "AA==", longest, reference);
        assertThatThrownBy(() -> client.pipes()
                        .create(
                                PipeClient.Source.ofStream(stream),
                                PipeClient.Definition.toQueue("bad", stream + "all")
                                        .withFilterPolicy("{\"n\":1}"),
                                StartPosition.oldest()))
                .hasMessageContaining("FilterPolicy");
        client.pipes().delete(PipeClient.Source.ofStream(stream), "all");
        assertThat(client.pipes().list(PipeClient.Source.ofStream(stream)))
                .map(pipe -> pipe.definition().name())
                .containsExactly("large");
    }

    @Test
    void aHotShardGetsAMemberOfItsOwn() {
        client.streams().createStream(stream, 4);
        String hot = put("a").shardId();
        Stream.of("a", "b")
                .forEach(name -> consumers.add(groups.consume(options.withName(name), lease -> record -> {})));
        until(() -> {
            client.streams().putAll(stream, Collections.nCopies(500, OutgoingRecord.of("a key", "x")));
            return owned().containsValue(List.of(hot))
                    && owned().values().stream().anyMatch(shards -> shards.size() == 3);
        });
    }

    @Test
    void aHundredMembersShareEvenlyAndKeepTheirShardsWhenTheLeaderMoves() {
        NumberedRecords records = new NumberedRecords(client, stream, 200);
        records.put();
        long begunNanos = System.nanoTime();
        IntStream.range(0, 100).forEach(any -> consume(options));
        until(() ->
                owned().values().stream().filter(shards -> shards.size() == 2).count() == 100);
        System.out.println("100 members balanced after " + Duration.ofNanos(System.nanoTime() - begunNanos));
        List<String> before = leases();

        until(() -> {
            var request = TransferLeaderRequest.newBuilder()
                    .setTabletId(0)
                    .setNodeId(cluster.otherThan(cluster.catalogLeader()).id())
                    .build();
            client.services().call(AdminServiceGrpc.getTransferLeaderMethod(), request);
            return true;
        });
        records.put();
        until(() -> described().lagRecords() == 0);

        assertThat(leases()).isEqualTo(before);
        assertThat(seen).as("a hand-over repeats nothing").hasSize(2 * NumberedRecords.KEYS.size());
    }

    @Test
    void idleGroupsWriteNothingToTheLog() {
        client.streams().createStream(stream, 1);
        List<ManualMember> members = new ArrayList<>();
        try {
            for (int first = 0; first < 1_000; first += 100) {
                IntStream.range(first, first + 100).forEach(i -> members.add(member(i % 3, GROUP + i)));
                members.subList(first, first + 100).forEach(member -> member.poll(member.assigned()));
            }
            AtomicLong last = new AtomicLong();
            Awaitility.await()
                    .during(Duration.ofSeconds(6))
                    .atMost(Duration.ofMinutes(2))
                    .until(() -> {
                        long index = client.services()
                                .call(AdminServiceGrpc.getListTabletsMethod())
                                .getTablets(0)
                                .getReplicas(0)
                                .getCommitIndex();
                        return last.getAndSet(index) == index;
                    });

            put("a");
            members.forEach(member -> member.take(ConsumeStreamResponse::hasRecords));
        } finally {
            members.forEach(ManualMember::close);
        }
    }

    private ManualMember member(int node, String group) {
        return new ManualMember(cluster.endpoints().get(node), stream, group, "at-" + node);
    }

    private StreamConsumer consume(StreamConsumerOptions chosen) {
        StreamConsumer consumer = groups.consume(chosen, lease -> record -> {
            if (record.text().equals("poison")) {
                throw new IOException("unreadable");
            }
            seen.add(record.text());
        });
        consumers.add(consumer);
        return consumer;
    }

    private void closeConsumers() {
        consumers.forEach(StreamConsumer::stop);
        consumers.forEach(StreamConsumer::close);
    }

    private RecordId put(String text) {
        return client.streams().put(stream, OutgoingRecord.of("a key", text));
    }

    private ConsumerGroupInfo described() {
        return groups.describe(stream, GROUP);
    }

    private double gauge(String name) throws InterruptedException {
        return Metrics.of(cluster).sum(name, "stream=\"" + stream + "\"", "group=\"" + GROUP + "\"");
    }

    private List<String> leases() {
        return described().shards().stream()
                .map(shard -> shard.owner() + " " + shard.fencingNumber())
                .toList();
    }

    private Map<String, List<String>> owned() {
        return described().shards().stream()
                .filter(shard -> shard.state().equals("OWNED"))
                .collect(Collectors.groupingBy(
                        ConsumerGroupInfo.Shard::owner,
                        Collectors.mapping(ConsumerGroupInfo.Shard::id, Collectors.toList())));
    }

    private void awaitSeen(String... texts) {
        until(() -> described().lagRecords() == 0);
        assertThat(seen).containsExactly(texts);
    }

    private static void until(Callable<Boolean> condition) {
        Awaitility.await()
                .atMost(Cluster.HEALTHY_WITHIN)
                .ignoreExceptionsInstanceOf(SluiceException.class)
                .until(condition);
    }
}
