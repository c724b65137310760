package io.sluice.node.raft.ratis;

import java.io.IOException;
import java.util.List;

/**
 * Four classes of this jar have the names of Ratis's, and win only by the order of the class path. With the originals
 * a node would run, but slowly, with delayed commits and stale reads, and nothing would tell why.
 */
public final class RatisReplacements {
    private static final List<String> NAMES = List.of(
            "org.apache.ratis.server.raftlog.segmented.BufferedWriteChannel",
            "org.apache.ratis.server.impl.ReadIndexHeartbeats",
            "org.apache.ratis.util.AwaitForSignal",
            "org.apache.ratis.util.PureJavaCrc32C");

    private RatisReplacements() {}

    public static void requireLoadedBy(ClassLoader loader) throws IOException {
        for (String name : NAMES) {
            try {
                String source = sourceOf(Class.forName(name, false, loader));
                if (!source.equals(sourceOf(RatisReplacements.class))) {
                    throw new IOException(
                            name + " was loaded from " + source + ": put sluice-node.jar first on the class path");
                }
            } catch (ClassNotFoundException e) {
                throw new IOException(name + " is missing", e);
            }
        }
    }

    private static String sourceOf(Class<?> type) {
        return type.getProtectionDomain().getCodeSource().getLocation().toString();
    }
}
