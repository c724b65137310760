package io.sluice.client.backup;

import io.sluice.api.v1.BackupManifest;
import io.sluice.api.v1.SnapshotFile;
import io.sluice.api.v1.SnapshotFileOrBuilder;
import io.sluice.api.v1.TabletSnapshot;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;

/** The files that earlier backups have stored, as far as their chunks still exist. */
final class StoredFiles {
    private final Map<String, SnapshotFile> files = new HashMap<>();
    private final Set<String> existing;

    /** A file of a later manifest replaces its namesake. Times count only if they are of the same node. */
    StoredFiles(Repository repository, List<BackupManifest> manifests, IntFunction<String> nodeOfTablet)
            throws IOException {
        for (BackupManifest manifest : manifests) {
            for (TabletSnapshot tablet : manifest.getTabletsList()) {
                tablet.getFilesList().stream()
                        .filter(file -> file.getChunksCount() > 0)
                        .map(file -> Sources.origin(manifest, tablet).equals(nodeOfTablet.apply(tablet.getTabletId()))
                                ? file
                                : file.toBuilder().clearModifiedMillis().build())
                        .forEach(file -> files.put(tablet.getTabletId() + "/" + file.getName(), file));
            }
        }
        existing = repository.existing(files.values().stream()
                .flatMap(file -> file.getChunksList().stream())
                .toList());
    }

    /** Whether all of this very file is stored, so that nobody needs to read it. */
    boolean has(int tablet, SnapshotFileOrBuilder file) {
        SnapshotFile stored = find(tablet, file);
        return file.getModifiedMillis() != 0
                && file.getModifiedMillis() == stored.getModifiedMillis()
                && file.getSize() == stored.getSize()
                && existing.containsAll(stored.getChunksList());
    }

    /** The digests of the stored file of the same name; an empty one for each chunk that is gone. */
    List<String> chunks(int tablet, SnapshotFileOrBuilder file) {
        return find(tablet, file).getChunksList().stream()
                .map(digest -> existing.contains(digest) ? digest : "")
                .toList();
    }

    private SnapshotFile find(int tablet, SnapshotFileOrBuilder file) {
        return files.getOrDefault(tablet + "/" + file.getName(), SnapshotFile.getDefaultInstance());
    }
}
