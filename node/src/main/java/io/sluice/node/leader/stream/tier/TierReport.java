package io.sluice.node.leader.stream.tier;

import io.sluice.peer.v1.StatusResponse;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What this node tells the others and its operator about the tier. Thread-safe. */
public final class TierReport {
    private static final Logger LOG = LoggerFactory.getLogger(TierReport.class);

    final String token = UUID.randomUUID().toString();
    final AtomicLong sequence = new AtomicLong();
    final Map<String, Long> seen = new ConcurrentHashMap<>();

    private final Map<String, String> problemsByTask = new ConcurrentHashMap<>();
    private volatile List<String> notices = List.of();

    private volatile boolean started;

    /** Until then the node reports nothing, so that the others do not wait for its new marker while it starts. */
    public void markStarted() {
        started = true;
    }

    public void addTo(StatusResponse.Builder status) {
        if (!started) {
            return;
        }
        status.getTierBuilder()
                .setToken(token)
                .setSequence(sequence.get())
                .putAllSeen(seen)
                .addAllProblems(problems())
                .addAllNotices(notices);
    }

    public SortedSet<String> problems() {
        return new TreeSet<>(problemsByTask.values());
    }

    void failed(String task, String problem) {
        if (!problem.equals(problemsByTask.put(task, problem))) {
            LOG.warn("cannot use the tier, will retry task={}: {}", task, problem);
        }
    }

    void succeeded(String task) {
        problemsByTask.remove(task);
    }

    void setNotices(List<String> all) {
        notices = List.copyOf(all);
    }
}
