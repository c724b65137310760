package io.sluice.node.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.node.raft.api.LogPosition;
import io.sluice.node.storage.file.StoreFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StateDirectoryTest {
    @TempDir
    private Path root;

    @Test
    void aFetchedCheckpointReplacesTheRowsAsAWhole() throws IOException {
        StateDirectory folder = StateDirectory.open(root);
        Files.writeString(folder.rows().resolve("row"), "old");
        Files.writeString(folder.newIncoming().resolve("row"), "new");
        folder.sealIncoming(new LogPosition(3, 40));

        folder.promote();

        assertThat(folder.rows().resolve("row")).hasContent("new");
        assertThat(folder.installed()).contains(new LogPosition(3, 40));
        assertThat(StateDirectory.open(root).rows().resolve("row")).hasContent("new");
        assertThat(root.resolve("g0")).doesNotExist();
    }

    @Test
    void aCrashBeforeTheSwapLeavesTheOldRows() throws IOException {
        StateDirectory folder = StateDirectory.open(root);
        Files.writeString(folder.rows().resolve("row"), "old");
        Files.writeString(folder.newIncoming().resolve("row"), "new");
        folder.sealIncoming(new LogPosition(3, 40));
        Files.createDirectories(folder.newOutgoing(1));

        StateDirectory reopened = StateDirectory.open(root);

        assertThat(reopened.rows().resolve("row")).hasContent("old");
        assertThat(reopened.installed()).isEmpty();
        assertThat(root)
                .isDirectoryNotContaining(path ->
                        path.toString().contains("going") || path.toString().contains("incoming"));
    }

    @Test
    void aCrashAfterTheSwapLeavesTheNewRowsAlone() throws IOException {
        StateDirectory folder = StateDirectory.open(root);
        Files.writeString(folder.rows().resolve("row"), "old");
        Files.createDirectories(root.resolve("g1").resolve("rows"));
        Files.writeString(root.resolve("g1").resolve("rows").resolve("row"), "new");

        StateDirectory reopened = StateDirectory.open(root);

        assertThat(reopened.rows().resolve("row")).hasContent("new");
        assertThat(root.resolve("g0")).doesNotExist();
    }

    /** RocksDB deletes files of a closed store late. */
    @Test
    void filesMayVanishFromAFolderThatIsDeleted() throws Exception {
        Path folder = Files.createDirectories(root.resolve("rows"));
        List<Path> files = new ArrayList<>();
        for (int i = 0; i < 2_000; i++) {
            files.add(Files.createFile(folder.resolve("f" + i)));
        }
        CompletableFuture<Void> late = CompletableFuture.runAsync(
                () -> files.forEach(file -> file.toFile().delete()));

        StoreFiles.delete(folder);

        late.join();
        assertThat(folder).doesNotExist();
    }
}
