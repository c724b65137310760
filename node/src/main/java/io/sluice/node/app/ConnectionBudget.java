package io.sluice.node.app;

import com.sun.management.UnixOperatingSystemMXBean;
import io.sluice.node.cluster.memory.MemoryBudget;
import io.sluice.node.cluster.memory.OutboundBudget;
import java.lang.management.ManagementFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets clients' connections take only a part of the files that the process may open. The rest is for logs, RocksDB
 * and other nodes: a log that cannot open its next file ends the node.
 */
record ConnectionBudget(long openFilesMax) {
    private static final Logger LOG = LoggerFactory.getLogger(ConnectionBudget.class);

    private static final int KEPT_FILES = 4_096;

    static ConnectionBudget ofProcess() {
        return new ConnectionBudget(
                ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
                        ? unix.getMaxFileDescriptorCount()
                        : Integer.MAX_VALUE);
    }

    int http(int configured) {
        return limited("http.connectionsMax", configured, ofClients() * 5 / 8);
    }

    int grpc(int configured) {
        return limited("edge.connectionsMax", configured, ofClients() * 3 / 8);
    }

    /** For requests to outside endpoints. It comes out of what the clients leave. */
    OutboundBudget outbound(MemoryBudget memory) {
        return OutboundBudget.of(openFilesMax / 8, memory);
    }

    /** Half of a low limit, three quarters of a high one. */
    private long ofClients() {
        return openFilesMax - Math.max(openFilesMax / 4, Math.min(openFilesMax / 2, KEPT_FILES));
    }

    private int limited(String setting, int configured, long share) {
        if (configured <= share) {
            return configured;
        }
        LOG.warn(
                "the limit of open files lowers {} from {} to {}; raise it with LimitNOFILE or ulimit -n",
                setting,
                configured,
                share);
        return (int) share;
    }
}
