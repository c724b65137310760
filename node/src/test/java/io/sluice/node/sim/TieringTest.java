package io.sluice.node.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.sluice.api.v1.CreateStreamRequest;
import io.sluice.api.v1.GetRecordsResponse;
import io.sluice.api.v1.GetShardIteratorRequest;
import io.sluice.api.v1.PutRecordRequest;
import io.sluice.api.v1.ShardRecord;
import io.sluice.api.v1.StreamServiceGrpc;
import io.sluice.api.v1.UpdateStreamOptionsRequest;
import io.sluice.node.command.StreamCommand;
import io.sluice.node.command.StreamQuery;
import io.sluice.node.command.TabletCommand;
import io.sluice.node.leader.stream.tier.ClusterBlocks;
import io.sluice.node.leader.stream.tier.MeteredStore;
import io.sluice.node.leader.stream.tier.ObjectOperations;
import io.sluice.node.leader.stream.tier.Ownership;
import io.sluice.node.leader.stream.tier.StoreIdentity;
import io.sluice.node.leader.stream.tier.TabletTier;
import io.sluice.node.leader.stream.tier.Tier;
import io.sluice.node.leader.stream.tier.TierPolicy;
import io.sluice.node.leader.stream.tier.TierReport;
import io.sluice.node.leader.stream.tier.TierScrubber;
import io.sluice.node.machine.assembly.Machines;
import io.sluice.node.machine.part.Journal;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.stream.TierGarbage;
import io.sluice.node.model.stream.TierShard;
import io.sluice.node.raft.api.ProposeFailure;
import io.sluice.node.storage.file.StoreFiles;
import io.sluice.objects.DirectoryStore;
import io.sluice.peer.v1.StatusResponse;
import io.sluice.peer.v1.TierStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tiering with a real directory, on a simulated clock. */
final class TieringTest {
    private static final ResourceId STREAM = new ResourceId(1);
    private static final TabletId TABLET = new TabletId(1);
    private static final long HOUR = 3_600_000;

    private final SimulatedRouter router =
            new SimulatedRouter(1, Machines::create, MemoryReplicaStore::new, (command, reply, rows) -> {});
    private final Path folder;
    private final MeteredStore store;
    private final SimulatedStreams node;
    private final List<ShardRecord> written = new ArrayList<>();
    private final Map<String, Tier> clusters = new HashMap<>();
    private final Map<NodeId, TierStatus> peers = new HashMap<>();
    private final SimulatedTierLog log = new SimulatedTierLog(router, TABLET);

    TieringTest(@TempDir Path root) {
        this.folder = root.resolve("tier");
        store = new MeteredStore(Optional.of(new DirectoryStore(folder)), new SimpleMeterRegistry());
        node = new SimulatedStreams(router, 0, store);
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
                        .setLocalRetentionSeconds(1)
                        .build()));
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void stepsThatAreCutOffLoseNoRecordAndLeaveNoObject(long seed) throws IOException {
        Random random = new Random(seed);
        log.aroundCommands = command -> {
            if (random.nextInt(8) == 0) {
                throw ProposeFailure.unknown("killed");
            }
        };
        for (int round = 0; round < 40; round++) {
            for (int puts = random.nextInt(6); puts >= 0; puts--) {
                put(random.nextInt(5) == 0 ? 600_000 : 20);
                pass(HOUR * random.nextInt(2));
            }
            try {
                tier("own");
            } catch (ProposeFailure expected) {
                // The next round goes on from what the failure left.
            }
            long millis =
                    written.get(random.nextInt(written.size())).getApproximateArrivalTimestamp() + random.nextInt(2);
            long since = Math.max(millis, router.tasks.nowMillis() - 24 * HOUR);
            assertThat(readFrom(millis)
                            .equals(written.stream()
                                    .filter(record -> record.getApproximateArrivalTimestamp() >= since)
                                    .toList()))
                    .as("round %d", round)
                    .isTrue();
        }
        log.aroundCommands = command -> {};
        tier("own");
        assertThat(localRecords()).isZero();
        deleteStream("own");
        assertThat(objects()).isEmpty();
    }

    @Test
    void aMissingOrDamagedObjectIsANamedError() throws IOException {
        put(20);
        tier("own");
        put(20);
        Path object = objects().get(0);
        byte[] whole = Files.readAllBytes(object);
        Files.write(object, new byte[whole.length]);
        assertThatThrownBy(() -> readFrom(0)).hasMessageContaining(object.getFileName() + " is damaged");
        Files.delete(object);
        assertThatThrownBy(() -> readFrom(0)).hasMessageContaining(object.getFileName() + " is missing");
        Files.write(object, whole);
        assertThat(readFrom(0)).isEqualTo(written);
    }

    @ParameterizedTest
    @CsvSource({"10, 2, 0", "1, 1, 1"})
    void aReadThatEndsInTheTierGetsOrCountsWhatOnlyTheLeaderHas(int limit, int read, long behind) throws IOException {
        put(20);
        tier("own");
        String oldest = router.await(node.oldest("shardId-000000000000"));
        node.freezeReplicas();
        assertThat(router.await(node.records(oldest, limit)).getRecordsCount()).isOne();

        put(20);

        var response = router.await(node.records(oldest, limit));
        assertThat(response.getRecordsCount()).isEqualTo(read);
        assertThat(response.getRecordsBehindLatest()).isEqualTo(behind);
    }

    @Test
    void anUploadReadsItsRecordsWithoutWaitingForHeartbeats() throws IOException {
        IntStream.range(0, 8).forEach(any -> put(400_000));

        upload("own");

        assertThat(log.confirmedQueries)
                .filteredOn(StreamQuery.Read.class::isInstance)
                .isEmpty();
        tier("own");
        assertThat(localRecords()).isZero();
        assertThat(readFrom(0)).isEqualTo(written);
    }

    @Test
    void aLateCommitIsRefusedAndTrimsNothing() throws IOException {
        put(20);
        log.aroundCommands = command -> pass(command instanceof StreamCommand.CommitObject ? 2 * HOUR : 0);
        tier("own");
        assertThat(localRecords()).isOne();
        assertThat(objects()).isEmpty();
    }

    @Test
    void aRestoredClusterDeletesNoObjectOfTheOriginal() throws IOException {
        put(20);
        tier("original");
        List<Path> original = objects();
        put(20);
        tier("restored");
        assertThat(readFrom(0)).isEqualTo(written);
        deleteStream("restored");
        assertThat(objects()).hasSize(1).isEqualTo(original);
    }

    @Test
    void anEmptyMountPointTakesNoRecords() throws IOException {
        put(20);
        tier("own");
        put(20);
        Path away = folder.resolveSibling("away");
        log.aroundCommands =
                command -> assertThat(Files.exists(away) || folder.toFile().renameTo(away.toFile()))
                        .isTrue();
        assertThatThrownBy(() -> tier("own")).as("lost during an upload").hasMessageContaining("is not the store");
        log.aroundCommands = command -> {};
        clusters.clear();
        assertThatThrownBy(() -> tier("own")).as("after a restart").hasMessageContaining("is not the store");

        StoreFiles.delete(folder);
        Files.move(away, folder);
        tier("own");
        assertThat(localRecords()).isZero();
        assertThat(readFrom(0)).isEqualTo(written);
    }

    @Test
    void anOutdatedCopyIsRefusedAtAnyPathUntilItIsAccepted() throws IOException {
        put(20);
        tier("own");
        Path copy = copyOfTheStore();
        put(20);
        tier("own");
        assertThatThrownBy(start("own", "n1", copy, new TierReport())::requireOwn)
                .hasMessageContaining("lacks the object");

        StoreFiles.delete(folder);
        Files.move(copy, folder);
        put(20);
        assertThatThrownBy(() -> tier("own")).hasMessageContaining("an older copy");
        cluster("own").identity().accept();
        tier("own");
        assertThat(localRecords()).isZero();
    }

    @Test
    void aNodeThatIsStartingStopsNoUpload() throws IOException {
        start("own", "n2", folder, new TierReport()).requireOwn();
        StatusResponse.Builder status = StatusResponse.newBuilder();
        new TierReport().addTo(status);
        peers.put(new NodeId("n2"), status.getTier());
        put(20);

        tier("own");

        assertThat(localRecords()).isZero();
    }

    @Test
    void aCopiedMarkerDoesNotShowThatAStoreIsShared() throws IOException {
        start("own", "n2", folder, new TierReport()).requireOwn();
        put(20);
        tier("own");
        TierReport restarted = new TierReport();
        start("own", "n2", copyOfTheStore(), restarted).requireOwn();
        StatusResponse.Builder status = StatusResponse.newBuilder();
        restarted.addTo(status);
        peers.put(new NodeId("n2"), status.getTier());

        assertThatThrownBy(() -> tier("own")).hasMessageContaining("n2 has left no marker");
    }

    @ParameterizedTest
    @CsvSource({"true, 3, 1", "false, 3, 1", "true, 510, 2"})
    void recordsWhoseObjectGoesBadBeforeTheyLeaveTheDisksAreUploadedAgain(boolean lost, int uploads, int steps)
            throws IOException {
        List<Object> commands = new ArrayList<>();
        log.aroundCommands = commands::add;
        for (int i = 0; i < uploads; i++) {
            put(20);
            upload("own");
        }
        Path second = objects().get(1);
        if (lost) {
            Files.delete(second);
        } else {
            Files.write(second, new byte[(int) Files.size(second)]);
        }
        tier("own");
        assertThat(localRecords()).isEqualTo(uploads - 1);
        assertThat(commands.stream().distinct())
                .filteredOn(StreamCommand.UploadAgain.class::isInstance)
                .hasSize(steps);

        tier("own");
        assertThat(localRecords()).isZero();
        assertThat(readFrom(0)).isEqualTo(written);
        deleteStream("own");
        assertThat(objects()).isEmpty();
    }

    @Test
    void theOwnerDeletesNothingWhileARestoredClusterReadsItsFolder() throws IOException {
        put(20);
        tier("original");
        Tier restored = cluster("restored");
        assertThat(restored.ownership().renew(restored.identity()))
                .singleElement()
                .asString()
                .contains("depends on");
        assertThat(cluster("original").ownership().decide("original")).isEqualTo(Ownership.Verdict.KEEP_FOR_NOW);

        for (ClusterBlocks.StoredObject object : blocks().from(ClusterBlocks.Cursor.FIRST)) {
            assertThat(new ObjectOperations(restored, router.tasks::nowMillis).detach(object))
                    .isEmpty();
        }
        assertThat(restored.ownership().renew(restored.identity())).isEmpty();
        pass(2 * HOUR);
        assertThat(cluster("original").ownership().decide("original")).isEqualTo(Ownership.Verdict.DELETE);
        StoreFiles.delete(folder.resolve("original"));
        tier("restored");
        assertThat(readFrom(0)).isEqualTo(written);
    }

    @Test
    void onlyOneClusterCanAdoptAFolder() throws IOException {
        assertThat(cluster("service", "gone").ownership().decide("gone")).isEqualTo(Ownership.Verdict.DELETE);
        assertThat(cluster("rehearsal", "gone").ownership().decide("gone")).isEqualTo(Ownership.Verdict.LEAVE_TO_OWNER);
    }

    @Test
    void aClusterThatWasTakenForGoneGetsItsFolderBack() throws IOException {
        assertThat(cluster("rehearsal", "own").ownership().decide("own")).isEqualTo(Ownership.Verdict.DELETE);
        assertThat(cluster("own").ownership().decide("own")).isEqualTo(Ownership.Verdict.DELETE);
    }

    @Test
    void aNodeAndACopyOfItsDiskBothStopUsingTheStore() throws IOException {
        StoreIdentity original = cluster("own").identity();
        original.requireOwn();
        StoreIdentity copy = start("own", "n1", folder, new TierReport());
        for (int uploadsSinceTheCopy = 0; uploadsSinceTheCopy < 3; uploadsSinceTheCopy++) {
            original.checkUpload();
            original.recordUploads();
        }
        copy.requireOwn();

        for (StoreIdentity each : List.of(original, copy, original, original)) {
            assertThatThrownBy(each::requireShared).hasMessageContaining("another process uses");
        }
        original.accept();
        original.requireShared();
    }

    @Test
    void theScrubReportsADamagedObjectUntilItIsBackAndReadersGetWhatPrecedesIt() throws IOException {
        for (int i = 0; i < 2; i++) {
            put(20);
            tier("own");
        }
        Path second = objects().get(1);
        byte[] whole = Files.readAllBytes(second);
        Files.write(second, new byte[whole.length]);
        assertThat(router.await(node.records(router.await(node.oldest("0")), 7)).getRecordsList())
                .containsExactly(written.get(0));

        TierScrubber scrubber = new TierScrubber(
                new ObjectOperations(cluster("own"), router.tasks::nowMillis), folder.resolveSibling("scrub"));
        scrubber.round();
        assertThatThrownBy(scrubber::round)
                .hasMessageContaining("stream s, shard 0")
                .hasMessageContaining("is damaged");
        Files.write(second, whole);
        scrubber.round();
    }

    private void deleteStream(String cluster) throws IOException {
        router.await(router.send(TABLET, new TabletCommand.DropResource(STREAM)));
        tier(cluster);
        assertThat(objects()).as("before the delay").isNotEmpty();
        pass(2 * HOUR);
        for (int pages = objects().size() / 100; pages >= 0; pages--) {
            tier(cluster);
        }
    }

    private void tier(String cluster) throws IOException {
        TabletTier tier = upload(cluster);
        trim(tier);
        tier.deleteGarbage(TierGarbage.START);
    }

    private TabletTier upload(String cluster) throws IOException {
        cluster(cluster).identity().requireShared();
        TabletTier tier = new TabletTier(log, cluster(cluster));
        for (TierShard shard : tier.shards(false).toList()) {
            tier.upload(shard);
        }
        return tier;
    }

    private static void trim(TabletTier tier) throws IOException {
        for (TierShard shard : tier.shards(true).toList()) {
            tier.expire(shard);
            tier.prepareTrim(shard, 0).step().run();
        }
    }

    private Tier cluster(String id, String... adopted) throws IOException {
        if (!clusters.containsKey(id)) {
            var policy = new TierPolicy(id, List.of(adopted), HOUR);
            clusters.put(
                    id,
                    new Tier(
                            store,
                            policy,
                            start(id, "n1", folder, new TierReport()),
                            new Ownership(policy, store, blocks(), router.tasks::nowMillis),
                            blocks(),
                            UnaryOperator::identity));
        }
        return Objects.requireNonNull(clusters.get(id));
    }

    private StoreIdentity start(String cluster, String nodeId, Path location, TierReport report) throws IOException {
        return new StoreIdentity(
                new StoreIdentity.Place(
                        cluster, new NodeId(nodeId), location.toString(), folder.resolveSibling(cluster + nodeId)),
                new MeteredStore(Optional.of(new DirectoryStore(location)), new SimpleMeterRegistry()),
                blocks(),
                report,
                () -> peers);
    }

    private ClusterBlocks blocks() {
        return new ClusterBlocks(BlockingRouter.of(router));
    }

    private Path copyOfTheStore() throws IOException {
        Path copy = folder.resolveSibling("copy");
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.toList()) {
                Files.copy(file, copy.resolve(folder.relativize(file)));
            }
        }
        return copy;
    }

    private void put(int bytes) {
        String latest = iterator(GetShardIteratorRequest.newBuilder().setShardIteratorType("LATEST"));
        router.await(node.call(
                StreamServiceGrpc.getPutRecordMethod(),
                PutRecordRequest.newBuilder()
                        .setStreamName("s")
                        .setPartitionKey("k" + written.size())
                        .setData(ByteString.copyFrom(new byte[bytes]))
                        .build()));
        written.add(router.await(node.records(latest, 1)).getRecords(0));
    }

    private List<ShardRecord> readFrom(long millis) {
        List<ShardRecord> all = new ArrayList<>();
        String iterator = iterator(GetShardIteratorRequest.newBuilder()
                .setShardIteratorType("AT_TIMESTAMP")
                .setTimestamp(millis));
        GetRecordsResponse page;
        do {
            page = router.await(node.records(iterator, 7));
            all.addAll(page.getRecordsList());
            iterator = page.getNextShardIterator();
        } while (page.getRecordsBehindLatest() > 0);
        return all;
    }

    private String iterator(GetShardIteratorRequest.Builder request) {
        return router.await(node.call(
                        StreamServiceGrpc.getGetShardIteratorMethod(),
                        request.setStreamName("s").setShardId("0").build()))
                .getShardIterator();
    }

    private long localRecords() {
        return router.tablet(TABLET).leader().orElseThrow().store().read(view -> {
            Journal journal = new Journal(view, STREAM, 0);
            return journal.next() - journal.first();
        });
    }

    private List<Path> objects() throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(Files::isRegularFile)
                    .filter(file -> !folder.relativize(file).toString().contains("/nodes/"))
                    .sorted()
                    .toList();
        }
    }

    private void pass(long millis) {
        router.await(router.pause(millis));
    }
}
