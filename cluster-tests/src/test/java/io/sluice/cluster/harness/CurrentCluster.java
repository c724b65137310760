package io.sluice.cluster.harness;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The one cluster that runs: two at once would miss their deadlines. Asking for another ends it. */
final class CurrentCluster implements AutoCloseable {
    private @Nullable Cluster cluster;
    private String name = "";
    private boolean damaged;

    /** How many clusters have left their files for a look at a failure. */
    private int kept;

    /** Starts the cluster of this name unless it runs, restarts its dead nodes, and waits for leaders. */
    synchronized void prepare(String wanted, Supplier<ClusterPlan> plan) throws IOException {
        if (cluster == null || damaged || !name.equals(wanted)) {
            close();
            cluster =
                    Cluster.start(plan.get(), Path.of("target", "clusters", kept == 0 ? wanted : wanted + "-" + kept));
            name = wanted;
            if (Boolean.getBoolean("sluice.data.elsewhere")) {
                new Placements(cluster).moveToNewNodes();
            }
        }
        damaged = true; // unless it becomes whole
        get().nodes().forEach(NodeProcess::start);
        get().awaitLed();
        damaged = false;
    }

    synchronized Cluster get() {
        return Objects.requireNonNull(cluster, "the cluster runs only while tests do");
    }

    /** A test has failed: its files are kept, and no further test gets this cluster. */
    synchronized void markDamaged() {
        damaged = true;
    }

    @Override
    public synchronized void close() {
        if (cluster != null) {
            cluster.close();
            if (damaged) {
                kept++;
            } else {
                Directories.delete(cluster.directory());
            }
        }
        cluster = null;
        damaged = false;
    }
}
