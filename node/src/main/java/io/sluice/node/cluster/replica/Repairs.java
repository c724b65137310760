package io.sluice.node.cluster.replica;

import io.sluice.node.model.TabletId;
import io.sluice.node.state.Keys;
import io.sluice.node.storage.RocksStore;
import io.sluice.node.storage.file.RocksFiles;
import io.sluice.node.storage.file.StoreFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Repairs the damage that copies of this node's replicas have shown. */
public interface Repairs {
    /** Has the replica check its own file of this name soon, and repair it. Does not block. */
    void suspect(TabletId tablet, Path file);

    /** Replaces damaged rows of segment files with those of other nodes, as far as they have them. Blocks. */
    void repair(TabletId tablet, RocksStore store, List<Keys.InLine> damaged);

    /** Whether every other replica answers that its copy of a batch is damaged too. Blocks. */
    boolean isDamagedEverywhere(TabletId tablet, Keys.InLine batch);

    /** Finds and suspects the files of RocksDB that keep a checkpoint from being read. */
    default void diagnose(TabletId tablet, Path checkpoint) throws IOException {
        StoreFiles.list(checkpoint).stream().filter(RocksFiles::isDamaged).forEach(file -> suspect(tablet, file));
    }
}
