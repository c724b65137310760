package io.sluice.node.raft;

import io.sluice.node.model.Limits;
import io.sluice.node.model.PeerId;
import io.sluice.node.model.TabletId;
import io.sluice.node.storage.file.SmallFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * A file for each placed tablet, with its voters as of the last completed move. A start and a recovery need them before
 * the catalog can be read. Thread-safe.
 */
public final class PlacedVoters {
    private final Path directory;
    private final Map<TabletId, List<PeerId>> stored = new ConcurrentHashMap<>();

    /** Reads the files in the directory of a node's replicas. */
    public PlacedVoters(Path directory) throws IOException {
        this.directory = directory;
        for (int number = 1; number < Limits.TABLETS_MAX; number++) {
            TabletId tablet = new TabletId(number);
            if (Files.exists(file(tablet))) {
                stored.put(
                        tablet,
                        Files.readAllLines(file(tablet)).stream()
                                .map(PeerId::parse)
                                .toList());
            }
        }
    }

    /** Empty for a tablet that every member holds. */
    public Optional<List<PeerId>> find(TabletId tablet) {
        return Optional.ofNullable(stored.get(tablet));
    }

    public boolean are(TabletId tablet, List<PeerId> voters) {
        return voters.equals(stored.get(tablet));
    }

    public void store(TabletId tablet, List<PeerId> voters) throws IOException {
        if (!are(tablet, voters)) {
            SmallFile.write(
                    file(tablet), voters.stream().map(voter -> voter + "\n").collect(Collectors.joining()));
            stored.put(tablet, voters);
        }
    }

    private Path file(TabletId tablet) {
        return directory.resolve(tablet + ".voters");
    }
}
