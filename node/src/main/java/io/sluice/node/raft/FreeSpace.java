package io.sluice.node.raft;

import io.sluice.node.model.NodeId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches free disk space. A log that cannot be written ends the process, so at the low-water mark the node gives up
 * its leaderships and keeps the remaining space for commands that free space. The disk counts as low until free space
 * exceeds the mark by a quarter, which avoids flapping. Thread-safe.
 */
final class FreeSpace {
    private static final Logger LOG = LoggerFactory.getLogger(FreeSpace.class);

    private final Path directory;
    private final long freeBytesMin;
    private final NodeId self;

    private volatile boolean low;
    private volatile Set<NodeId> lowPeers = Set.of();

    FreeSpace(Path directory, long freeBytesMin, NodeId self) {
        this.directory = directory;
        this.freeBytesMin = freeBytesMin;
        this.self = self;
    }

    boolean isLow() {
        return low;
    }

    /** Whether another node's disk is not low, by its latest report. */
    boolean hasRoom(NodeId peer) {
        return !lowPeers.contains(peer);
    }

    void heard(Set<NodeId> low) {
        Set<NodeId> peers = new TreeSet<>(low);
        peers.remove(self);
        lowPeers = Set.copyOf(peers);
    }

    /**
     * The voters of a tablet whose disks are low, if the rest are no majority. Then no leader can accept commands that
     * add data. Empty while a majority has space.
     */
    Optional<Set<NodeId>> fullMajority(Supplier<List<NodeId>> voters) {
        if (!low && lowPeers.isEmpty()) {
            return Optional.empty(); // every send asks, and counting the voters is not cheap
        }
        Set<NodeId> full = new TreeSet<>(lowPeers);
        if (low) {
            full.add(self);
        }
        List<NodeId> all = voters.get();
        full.retainAll(all);
        return full.isEmpty() || all.size() - full.size() > all.size() / 2 ? Optional.empty() : Optional.of(full);
    }

    void check() throws IOException {
        // Not by its FileStore, which needs a mount point, and a chroot may show none.
        if (directory.toFile().getTotalSpace() == 0) {
            throw new IOException("cannot measure the file system of " + directory);
        }
        evaluate(directory.toFile().getUsableSpace());
    }

    void evaluate(long freeBytes) {
        if (!low && freeBytes < freeBytesMin) {
            low = true;
            LOG.error(
                    "disk nearly full, free some space; transferring leadership to others freeBytes={} freeBytesMin={}",
                    freeBytes,
                    freeBytesMin);
        } else if (low && freeBytes / 5 * 4 >= freeBytesMin) {
            low = false;
            LOG.info("disk has enough free space again freeBytes={} freeBytesMin={}", freeBytes, freeBytesMin);
        }
    }
}
