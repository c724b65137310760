package io.sluice.node.raft.log;

import static io.sluice.node.raft.TestCluster.LIMITS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.node.command.Command;
import io.sluice.node.command.StreamCommand;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.queue.RateLimit;
import io.sluice.node.model.stream.ShardBatch;
import io.sluice.node.raft.TestCluster;
import io.sluice.node.storage.buffer.EntryLocation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The store is told where Ratis really wrote an entry, and gets a file only when that can no longer change. */
@Timeout(120)
final class LogFileTest {
    private final Random random = new Random(1);

    @TempDir
    private Path folder;

    @Test
    void everyLocationHasItsEntryOnLeadersAndFollowersAndAfterARestart() throws IOException {
        try (TestCluster cluster = new TestCluster(folder).startAll(LIMITS)) {
            // Lengths of one, two and three bytes in the entry's header.
            List.of(1, 100, 20_000).forEach(bytes -> put(cluster, bytes));
            NodeId follower = cluster.followers().get(0);
            cluster.images.losing.set(true);
            cluster.stop(follower);
            cluster.images.losing.set(false);
            cluster.start(follower, LIMITS);
            for (int i = 0; i < 11; i++) {
                put(cluster, 900_000);
            }
            long last = cluster.appliedIndex(cluster.leader());
            await().atMost(Duration.ofSeconds(30))
                    .until(() -> cluster.hosts.keySet().stream().allMatch(node -> cluster.appliedIndex(node) >= last));

            Set<Path> files = new HashSet<>();
            for (EntryLocation location : cluster.images.locations) {
                Optional<Path> file = location.file().closed();
                if (file.isPresent()) {
                    files.add(file.get());
                    Bytes whole = new Bytes(Files.readAllBytes(file.get()));
                    int end = location.offset() + location.data().size();
                    assertThat(whole.slice(location.offset(), end)).isEqualTo(location.data());
                }
            }
            assertThat(files).hasSizeGreaterThanOrEqualTo(3);
        }
    }

    @Test
    void aFileIsNotClosedWhileItMayBeTruncated() throws IOException {
        Path file = Files.createFile(folder.resolve("log_5-9"));
        Files.createFile(folder.resolve("log_inprogress_10"));

        assertThat(new LogFile(folder, 5, () -> 8).closed()).isEmpty();
        assertThat(new LogFile(folder, 5, () -> 9).closed()).contains(file);
        assertThat(new LogFile(folder, 10, () -> 12).closed()).isEmpty();
    }

    private void put(TestCluster cluster, int bytes) {
        byte[] records = new byte[bytes];
        random.nextBytes(records);
        Command put = new StreamCommand.Put(
                new ResourceId(1), List.of(new ShardBatch(0, 1, new Bytes(records))), 0, RateLimit.NONE, 0);
        await().pollDelay(Duration.ZERO)
                .atMost(Duration.ofSeconds(30))
                .ignoreExceptions()
                .until(() -> cluster.propose(cluster.leader(), put).join(), any -> true);
    }
}
