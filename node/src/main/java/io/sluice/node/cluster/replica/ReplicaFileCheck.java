package io.sluice.node.cluster.replica;

import io.sluice.node.model.TabletId;
import io.sluice.node.raft.ReplicaCopies;
import io.sluice.node.raft.api.FileVerdict;
import io.sluice.node.storage.CheckpointVerifier;
import io.sluice.node.storage.SegmentTransfer;
import io.sluice.node.storage.file.StoreFailure;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.time.Duration;

/** Reads all files of one of this node's replicas, and starts the repair of those that are damaged. */
public record ReplicaFileCheck(ReplicaCopies copies, SegmentTransfer stores, Repairs repairs)
        implements ReplicaVerifier.FileCheck {
    private static final Duration STEP = Duration.ofSeconds(1);

    @Override
    public FileVerdict run(TabletId tablet) throws IOException {
        FileVerdict log = copies.verifyLog(tablet);
        if (log != FileVerdict.WHOLE) {
            return log;
        }
        return copies.inspectCheckpoint(tablet, (directory, position) -> {
            try {
                return verify(tablet, directory);
            } catch (StoreFailure e) {
                repairs.diagnose(tablet, directory);
                throw e;
            }
        });
    }

    private FileVerdict verify(TabletId tablet, Path checkpoint) throws IOException {
        CheckpointVerifier verifier = stores.verifier(checkpoint, file -> true);
        boolean whole = true;
        while (!verifier.isDone()) {
            if (Thread.currentThread().isInterrupted()) {
                throw new InterruptedIOException("the node stops");
            }
            for (CheckpointVerifier.Damage damage : verifier.step(STEP)) {
                repairs.suspect(tablet, damage.file());
                if (damage.row().isEmpty()) {
                    throw new IOException(damage.file().getFileName() + " is damaged or missing");
                }
                whole = whole
                        && repairs.isDamagedEverywhere(tablet, damage.row().orElseThrow());
            }
        }
        return whole ? FileVerdict.WHOLE : FileVerdict.PENDING;
    }
}
