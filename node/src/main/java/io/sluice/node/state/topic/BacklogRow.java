package io.sluice.node.state.topic;

/**
 * The counters of a subscription's deliveries.
 *
 * @param lastNumber of its newest delivery
 * @param lastAttempt position of its newest listed attempt
 * @param nextLive published messages below this number were taken
 * @param replay id of the newest replay that has brought messages
 * @param nextReplayed its messages below this number were taken
 * @param waiting deliveries that wait
 * @param failed failed deliveries that are kept
 */
public record BacklogRow(
        long lastNumber,
        long lastAttempt,
        long nextLive,
        long replay,
        long nextReplayed,
        int waiting,
        long waitingBytes,
        int failed,
        long failedBytes) {

    public static final BacklogRow EMPTY = new BacklogRow(0, 0, 0, 0, 0, 0, 0, 0, 0);

    /** Counts a delivery of this size into (1) or out of (-1) the waiting and the failed ones. */
    public BacklogRow counted(int toWaiting, int toFailed, long bytes) {
        return new BacklogRow(
                lastNumber,
                lastAttempt,
                nextLive,
                replay,
                nextReplayed,
                waiting + toWaiting,
                waitingBytes + toWaiting * bytes,
                failed + toFailed,
                failedBytes + toFailed * bytes);
    }

    public BacklogRow withLastNumber(long changed) {
        return new BacklogRow(
                changed, lastAttempt, nextLive, replay, nextReplayed, waiting, waitingBytes, failed, failedBytes);
    }

    public BacklogRow withLastAttempt(long changed) {
        return new BacklogRow(
                lastNumber, changed, nextLive, replay, nextReplayed, waiting, waitingBytes, failed, failedBytes);
    }

    public BacklogRow withNextLive(long changed) {
        return new BacklogRow(
                lastNumber, lastAttempt, changed, replay, nextReplayed, waiting, waitingBytes, failed, failedBytes);
    }

    public BacklogRow withReplay(long changed) {
        return new BacklogRow(
                lastNumber, lastAttempt, nextLive, changed, nextReplayed, waiting, waitingBytes, failed, failedBytes);
    }

    public BacklogRow withNextReplayed(long changed) {
        return new BacklogRow(
                lastNumber, lastAttempt, nextLive, replay, changed, waiting, waitingBytes, failed, failedBytes);
    }
}
