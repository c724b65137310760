package io.sluice.node.raft.ratis;

import java.util.Optional;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.protocol.TermIndex;
import org.jspecify.annotations.Nullable;

/**
 * What a leader may send to one follower next. An <i>epoch</i> is a run of appends, each of which continues the one
 * before. Any failure ends the epoch, and replies from earlier epochs no longer move the next index. So entries that
 * are not committed are sent again until they are acknowledged.
 *
 * <p>Thread-safe. No method waits for anything but this object.
 */
final class FollowerProgress {
    private final FollowerInfo follower;
    private final int inFlightMax;

    private long epoch;

    /** Unanswered requests of this epoch, without heartbeats. */
    private int inFlight;

    /** The leader's last entry, as far as it was reported. */
    private long lastIndex = -1;

    /** Whether the log has been looked at in this epoch. The follower may need a snapshot, but no entries. */
    private boolean probed;

    /** While set, the follower gets only heartbeats. Then no entries are kept or read for one that is away. */
    private boolean paused;

    /** Whether a thread reads the log for this follower, or is scheduled to. */
    private boolean claimed;

    /** The entry before the unanswered ones. Heartbeats overtake appends, so they must name no later one. */
    private @Nullable TermIndex previous;

    /** The greatest commit index that a request has carried. */
    private long announcedCommit = -1;

    /** Where a request begins. */
    record Position(long epoch, long next) {}

    /** A heartbeat's position, and the entry before it if that is known. */
    record Heartbeat(Position position, @Nullable TermIndex previous) {}

    FollowerProgress(FollowerInfo follower, int inFlightMax) {
        this.follower = follower;
        this.inFlightMax = inFlightMax;
    }

    synchronized void appended(long index) {
        lastIndex = Math.max(lastIndex, index);
    }

    /** If true, the caller must call {@link #nextOrRelease} until that is empty. */
    synchronized boolean claim() {
        boolean granted = !claimed && isDue();
        claimed |= granted;
        return granted;
    }

    synchronized Optional<Position> nextOrRelease() {
        claimed = isDue();
        return claimed ? Optional.of(new Position(epoch, follower.getNextIndex())) : Optional.empty();
    }

    private boolean isDue() {
        return !paused && (!probed || follower.getNextIndex() <= lastIndex) && inFlight < inFlightMax;
    }

    /** Records an append of {@code count} entries, or that there are none. False if it must not be sent. */
    synchronized boolean beginAppend(Position from, @Nullable TermIndex before, int count) {
        if (from.epoch != epoch) {
            return false;
        }
        probed = true;
        previous = inFlight == 0 ? before : previous;
        inFlight += count > 0 ? 1 : 0;
        follower.increaseNextIndex(from.next + count);
        return count > 0;
    }

    /** Nothing else is sent in this epoch. False if the request must not be sent either. */
    synchronized boolean beginSnapshotRequest(Position from) {
        if (from.epoch != epoch) {
            return false;
        }
        previous = null;
        inFlight = Integer.MAX_VALUE;
        return true;
    }

    synchronized Heartbeat heartbeat() {
        return new Heartbeat(new Position(epoch, previous == null ? -1 : previous.getIndex() + 1), previous);
    }

    synchronized void acknowledged(Position from, TermIndex last) {
        if (from.epoch == epoch) {
            inFlight--;
            previous = previous == null || previous.getIndex() < last.getIndex() ? last : previous;
        }
    }

    /** The request may be lost. It is repeated after {@link #resume}. */
    synchronized void failed(Position from) {
        restart(from, from.next, true);
    }

    /**
     * The follower wants other entries. It is believed if it wants earlier ones, but only committed ones are skipped:
     * while it installs a snapshot it names the end of its log, which may differ from the leader's.
     */
    synchronized void rejected(Position from, long wantedIndex, long commitIndex) {
        long next = Math.min(wantedIndex, Math.max(from.next, commitIndex + 1));
        restart(from, next, next == from.next);
    }

    synchronized void installedSnapshot(Position from, long index) {
        if (from.epoch == epoch) {
            follower.setSnapshotIndex(index);
            restart(from, index + 1, false);
        }
    }

    synchronized boolean isPaused() {
        return paused;
    }

    synchronized void resume() {
        paused = false;
    }

    synchronized void announced(long commitIndex) {
        announcedCommit = Math.max(announcedCommit, commitIndex);
    }

    /** Whether a heartbeat would tell the follower of a commit. */
    synchronized boolean hasUnannouncedCommit(long commitIndex) {
        return previous != null && Math.min(commitIndex, previous.getIndex()) > announcedCommit;
    }

    private void restart(Position from, long next, boolean pause) {
        if (from.epoch == epoch) {
            epoch++;
            inFlight = 0;
            probed = false;
            paused = pause;
            previous = null;
            announcedCommit = -1;
            follower.setNextIndex(next);
        }
    }
}
