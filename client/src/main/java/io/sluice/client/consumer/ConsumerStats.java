package io.sluice.client.consumer;

/**
 * Statistics of a consumer since its start.
 *
 * @param received messages received
 * @param acknowledged messages deleted
 * @param released messages returned to the queue
 * @param failedHandlings handler calls that threw an exception, or whose outputs were refused
 * @param failedSteps failed acknowledgements and releases; these messages are delivered again
 * @param streams streams opened, including the first
 * @param inHand messages currently held: waiting, being handled or being acknowledged
 * @param creditOpen number of messages that the node may still send
 * @param leasesLost messages whose lease was lost before they were acknowledged or returned. One whose outputs were
 *     sent by a request without an answer counts here too
 * @param withheld why the node currently holds messages back, such as {@code paused}; empty when it does not
 */
public record ConsumerStats(
        long received,
        long acknowledged,
        long released,
        long failedHandlings,
        long failedSteps,
        long streams,
        int inHand,
        int creditOpen,
        long leasesLost,
        String withheld) {}
