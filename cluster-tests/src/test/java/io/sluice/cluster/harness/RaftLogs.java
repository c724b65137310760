package io.sluice.cluster.harness;

import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What the names of a node's log files tell. */
public final class RaftLogs {
    private static final Pattern SEGMENT = Pattern.compile("log_(?:inprogress_)?(\\d+)(?:-\\d+)?");

    private RaftLogs() {}

    /** First entry that the tablet's log still has; 0 when it was never purged. */
    public static long purgedUpTo(NodeProcess node, int tablet) {
        String groupSuffix = "%06x".formatted(tablet);
        return Directories.files(node.dataDirectory(), SEGMENT.pattern()).stream()
                .filter(file -> String.valueOf(file.getParent()).endsWith(groupSuffix + "/current"))
                .mapToLong(RaftLogs::start)
                .min()
                .orElse(0);
    }

    private static long start(Path file) {
        Matcher matcher = SEGMENT.matcher(file.getFileName().toString());
        return matcher.matches() ? Long.parseLong(matcher.group(1)) : 0;
    }
}
