package io.sluice.node.app.tls;

import io.sluice.node.cluster.Formation;
import io.sluice.node.raft.api.PlaintextWindow;
import io.sluice.node.storage.file.SmallFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes a cluster whose nodes had no TLS between them to mutual TLS, without a stop. Only a data directory of an
 * earlier release can open the {@link PlaintextWindow}, and only while some member may still run that release. When the
 * upgrade is finalized no member can go back. A file in the directory then keeps the window closed, also in the first
 * moment of a start.
 */
public final class PlaintextUpgrade {
    public static final long ROUND_MILLIS = 500;

    private static final Logger LOG = LoggerFactory.getLogger(PlaintextUpgrade.class);

    private static final String FILE = "peers.authenticate";
    private static final String NOTICE = "a member is down or runs an earlier release, so the ports between nodes ask"
            + " for no certificate: upgrade all nodes, and run 'sluice cluster finalize'";

    private final Path file;
    private final PlaintextWindow window;
    private volatile boolean done;

    /** @param hasOthers whether the cluster has further members, which may lack TLS */
    public PlaintextUpgrade(Path dataDir, boolean hasOthers, PlaintextWindow window) throws IOException {
        this.file = dataDir.resolve(FILE);
        this.window = window;
        if (Files.exists(file)) {
            done = true;
        } else if (hasOthers && Formation.clusterOf(dataDir).isPresent()) {
            window.open();
        } else {
            finish();
        }
    }

    public boolean isDone() {
        return done;
    }

    public Optional<String> notice() {
        return window.isOpen() ? Optional.of(NOTICE) : Optional.empty();
    }

    /**
     * For one thread.
     *
     * @param finalized whether the cluster has a format that only releases with this class understand
     * @param allUpgraded whether every other member answers, and runs such a release
     */
    public void round(boolean finalized, boolean allUpgraded) throws IOException {
        if (done) {
            return;
        }
        if (finalized) {
            finish();
            LOG.info("the upgrade is finalized: the ports between nodes always ask for a certificate");
        } else if (allUpgraded) {
            window.close();
        } else {
            window.open();
        }
    }

    private void finish() throws IOException {
        window.close();
        SmallFile.write(file, "");
        done = true;
    }
}
