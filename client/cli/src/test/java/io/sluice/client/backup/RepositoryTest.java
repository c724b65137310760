package io.sluice.client.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.api.v1.BackupManifest;
import io.sluice.api.v1.LogRange;
import io.sluice.api.v1.RestorePoint;
import io.sluice.api.v1.SnapshotFile;
import io.sluice.api.v1.TabletSnapshot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RepositoryTest {
    @TempDir
    private Path root;

    @Test
    void aDamagedManifestStopsOnlyTheDeletionOfOldBackups() throws IOException {
        Repository repository = repository();
        String first = backup(repository, "c", 1_000, "first");
        String second = backup(repository, "c", 10_000, "second");
        Path damaged = root.resolve("backups").resolve(backup(repository, "c", 20_000, "third"));
        Files.writeString(damaged, "damaged");

        assertThat(repository.newest("c")).contains(second);
        assertThatThrownBy(() -> repository.keepNewest("c", 1)).hasMessageContaining("Delete that file");
        Files.delete(damaged);
        assertThat(repository.keepNewest("c", 1)).containsExactly(first);
    }

    @Test
    void everyDamagedOrMissingObjectIsNamed() throws IOException {
        Repository repository = repository();
        String id = backup(repository, "c", 1_000, "rows");
        assertThat(reader(id).verify()).isPositive();
        for (Path file : files()) {
            byte[] whole = Files.readAllBytes(file);
            for (int at = 0; at < whole.length; at += 7) {
                byte[] damaged = whole.clone();
                damaged[at] ^= 1;
                Files.write(file, damaged);
                assertThatThrownBy(() -> reader(id).verify()).hasMessageContaining(file.getFileName() + " is damaged");
            }
            Files.delete(file);
            // Without its newest point, a backup is whole and ends earlier.
            if (!file.endsWith("19700101T000003.000Z")) {
                assertThatThrownBy(() -> reader(id).verify())
                        .hasMessageMatching(".*(is missing|lacks a restore point).*");
            }
            Files.write(file, whole);
        }
    }

    @Test
    void deletingOldBackupsKeepsSharedChunksAndOtherClusters() throws IOException {
        Repository repository = repository();
        String other = backup(repository, "other", 1_000, "shared");
        int objects = files().size();
        List<String> old =
                List.of(backup(repository, "c", 10_000, "shared"), backup(repository, "c", 20_000, "only here"));
        String kept = backup(repository, "c", 30_000, "new");
        assertThat(repository.keepNewest("c", 1)).isEqualTo(old);
        assertThat(files()).hasSize(2 * objects);
        assertThat(reader(other).verify()).isPositive();
        assertThat(reader(kept).verify()).isPositive();
    }

    @Test
    void aChunkThatIsGoneIsNotTakenForStored() throws IOException {
        String gone = repository().putChunk("gone".getBytes(UTF_8));
        Files.delete(files().get(0));
        String kept = repository().putChunk("kept".getBytes(UTF_8));

        assertThat(repository().existing(List.of(gone, kept))).containsExactly(kept);
    }

    @Test
    void theNeedsOfAnEarlierReleasesBackupStayUnknownWhenItIsExtended() throws IOException {
        Repository repository = repository();
        String id = backup(repository, "c", 1_000, "rows");
        RestorePoint.Builder extension = RestorePoint.newBuilder().setMillis(9_000);
        extension.getNeedsBuilder().setTierListed(true);
        repository.putPoint(id, extension.build());

        BackupNeeds needs = new BackupNeeds(repository, id, Instant.ofEpochMilli(9_000))
                .check(Optional.empty(), Optional.empty(), progress -> {});

        assertThat(needs.unchecked()).singleElement().asString().contains("did not record");
    }

    @Test
    void aTimeBetweenBackupsIsRefused() throws IOException {
        Repository repository = repository();
        String first = backup(repository, "c", 1_000, "a");
        backup(repository, "c", 10_000, "b");
        assertThat(BackupReader.choose(repository, Optional.empty(), Optional.of(Instant.ofEpochMilli(3_000))))
                .isEqualTo(first);
        assertThatThrownBy(() ->
                        BackupReader.choose(repository, Optional.empty(), Optional.of(Instant.ofEpochMilli(3_001))))
                .hasMessageContaining("there is no backup that covers");
    }

    @Test
    void aRestoreCanBeRepeatedButOverwritesNoNode(@TempDir Path data) throws IOException {
        String id = backup(repository(), "c", 1_000, "rows");
        reader(id).restore(data, Optional.empty());
        reader(id).restore(data, Optional.of(Instant.ofEpochMilli(1_500)));
        assertThat(data.resolve("restore/0/rows/CURRENT")).hasContent("rows");
        assertThat(data.resolve("restore/0/log")).hasContent("1000 2000 ");
        Files.createDirectory(data.resolve("raft"));
        assertThatThrownBy(() -> reader(id).restore(data, Optional.empty())).hasMessageContaining("is not empty");
    }

    @Test
    void anIncompletePointIsRestoredOnlyOnRequest() throws IOException {
        Repository repository = repository();
        String id = backup(repository, "c", 1_000, "rows");
        repository.putPoint(
                id,
                RestorePoint.newBuilder()
                        .setMillis(4_000)
                        .addIncompleteTabletIds(2)
                        .build());
        List<String> said = new ArrayList<>();

        assertThat(RestoreChoice.any(repository, Optional.empty(), Optional.empty())
                        .point())
                .isEqualTo(Instant.ofEpochMilli(4_000));
        assertThat(RestoreChoice.complete(repository, Optional.empty(), Optional.empty(), said::add)
                        .point())
                .isEqualTo(Instant.ofEpochMilli(3_000));
        assertThat(said).singleElement().asString().contains("tablets [2] had no leader");
        assertThatThrownBy(() -> RestoreChoice.complete(
                        repository, Optional.empty(), Optional.of(Instant.ofEpochMilli(3_500)), said::add))
                .hasMessageContaining("--allow-incomplete");
    }

    /** A backup with three restore points, a second apart. */
    private static String backup(Repository repository, String cluster, long millis, String rows) throws IOException {
        String id = Repository.idOf(RestorePoint.newBuilder().setMillis(millis).build());
        for (int i = 0; i < 3; i++) {
            long at = millis + 1_000L * i;
            repository.putPoint(
                    id,
                    RestorePoint.newBuilder()
                            .setMillis(at)
                            .addLogs(LogRange.newBuilder()
                                    .setFirstIndex(i + 1L)
                                    .setNextIndex(i + 2L)
                                    .addChunks(repository.putChunk((at + " ").getBytes(UTF_8))))
                            .build());
        }
        repository.putManifest(
                id,
                BackupManifest.newBuilder()
                        .setClusterId(cluster)
                        .addTablets(TabletSnapshot.newBuilder()
                                .addFiles(SnapshotFile.newBuilder()
                                        .setName("CURRENT")
                                        .setSize(rows.length())
                                        .addChunks(repository.putChunk(rows.getBytes(UTF_8)))))
                        .build());
        return id;
    }

    private Repository repository() {
        return Repository.open(root.toString(), Optional.empty());
    }

    private BackupReader reader(String id) {
        return new BackupReader(repository(), id, line -> {});
    }

    private List<Path> files() throws IOException {
        try (Stream<Path> paths = Files.walk(root)) {
            return paths.filter(Files::isRegularFile).toList();
        }
    }
}
