package io.sluice.node.raft;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;

/** CPU load of this machine, or of the container that limits this process. */
public final class Processors {
    /** Maximum CPU load, over all processes, at which there is room for more work. */
    private static final double BUSY_SHARE = 0.75;

    private final OperatingSystemMXBean system = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);

    /** Whether at least a quarter of the CPU time was idle since the previous call; false if unknown. */
    public boolean haveRoom() {
        double load = system.getCpuLoad();
        return load >= 0 && load < BUSY_SHARE;
    }
}
