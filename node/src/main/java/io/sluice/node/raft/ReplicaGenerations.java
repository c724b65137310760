package io.sluice.node.raft;

import io.sluice.node.command.Command;
import io.sluice.node.command.Entry;
import io.sluice.node.command.TabletCommand;
import io.sluice.node.machine.Machine;
import io.sluice.node.model.Format;
import io.sluice.node.model.Generation;
import io.sluice.node.model.RequestId;
import io.sluice.node.model.TabletId;
import io.sluice.node.raft.api.LogPosition;
import io.sluice.node.raft.api.RaftConfig;
import io.sluice.node.raft.api.RaftParts;
import io.sluice.node.raft.api.TabletStore;
import io.sluice.node.raft.ratis.VoteRecord;
import io.sluice.node.state.Tx;
import io.sluice.node.storage.file.StoreFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Prepares the replicas of a tablet that was abandoned, see {@link Generation}. For the thread that creates them. */
public record ReplicaGenerations(RaftConfig config, RaftParts parts) {
    /** The generation of this node's replica, which must exist. */
    public int of(TabletId tablet) {
        Path folder = ReplicaFolders.folder(config, tablet);
        try {
            return Generation.of(
                    VoteRecord.term((Files.exists(folder) ? folder : ReplicaFolders.damaged(config, tablet))
                            .resolve(ReplicaFolders.LOG)
                            .resolve(VoteRecord.FILE)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Must precede the creation of a replica. The first voters of a generation begin with equal rows; a later replica
     * only needs a term of it, and gets a snapshot.
     */
    public void prepare(TabletId tablet, int generation, boolean founds) throws IOException {
        if (generation == 0 || Files.exists(ReplicaFolders.folder(config, tablet))) {
            return;
        }
        ReplicaFolders.raiseTombstone(config, tablet, Generation.first(generation));
        if (founds) {
            Path fresh = config.directory().resolve(tablet + ".new");
            StoreFiles.delete(fresh);
            StateDirectory state = StateDirectory.open(fresh.resolve("state"));
            try (TabletStore store = parts.stores().open(tablet, state.rows())) {
                state.markInstalled(store.write(
                        Optional.empty(), tx -> begin(parts.machines().apply(tablet), tx, generation)));
                store.flush();
            }
            StoreFiles.sync(fresh);
            ReplicaFolders.move(fresh, ReplicaFolders.folder(config, tablet));
        }
    }

    /** Applies the first entry of a generation to empty rows. */
    public static LogPosition begin(Machine machine, Tx tx, int generation) {
        long first = Generation.first(generation);
        Command raise = new TabletCommand.RaiseFormat(Format.ABANDONED_TABLETS);
        machine.open(tx);
        machine.apply(tx, first, first, new Entry(0, List.of(new Entry.Item(RequestId.NONE, raise))));
        return new LogPosition(first, first);
    }
}
