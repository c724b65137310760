package io.sluice.node.edge.keys;

import io.sluice.node.api.secret.SecretSeal;
import io.sluice.node.model.catalog.AccessKey;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells whether a node has the sealing file that the stored keys need, which no backup contains. Thread-safe. */
public final class SealingCheck {
    private static final Logger LOG = LoggerFactory.getLogger(SealingCheck.class);

    private final SecretSeal seal;
    private final String file;
    private final Supplier<List<AccessKey>> stored;
    private final AtomicBoolean logged = new AtomicBoolean();

    /**
     * @param file its path on this node; empty if it has none
     * @param stored keys and roles of this node's replica
     */
    public SealingCheck(SecretSeal seal, String file, Supplier<List<AccessKey>> stored) {
        this.seal = seal;
        this.file = file;
        this.stored = stored;
    }

    public String file() {
        return file;
    }

    /** What is wrong and what to do; empty if all is well. */
    public String problem() {
        long unreadable = stored.get().stream()
                .filter(key -> key.sealing() == AccessKey.Sealing.AES_GCM
                        && seal.open(key).isEmpty())
                .count();
        if (unreadable == 0) {
            return "";
        }
        return unreadable + " of the access keys and roles are refused, because they were sealed under another sealing"
                + " file than this node has. Web hooks, handlers and endpoints with such secrets wait. "
                + (file.isEmpty()
                        ? "Name the original file in access.sealingFile"
                        : "Replace " + file + " by the original file")
                + " and restart the node. If that file is lost, delete all these and create them again";
    }

    /** Logs a problem once. */
    public void log() {
        String problem = problem();
        if (!logged.getAndSet(!problem.isEmpty()) && !problem.isEmpty()) {
            LOG.error("wrong sealing file: {}", problem);
        }
    }
}
