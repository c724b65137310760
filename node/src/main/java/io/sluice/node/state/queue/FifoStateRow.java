package io.sluice.node.state.queue;

import io.sluice.codegen.Proto;
import io.sluice.node.model.queue.GroupPolicy;
import java.util.Optional;

/**
 * Counters of a FIFO queue in addition to its {@link QueueStateRow}. The next numbers only increase, so that no key is
 * reused.
 *
 * @param nextGroup number of the next message group
 * @param nextReady next position in the order of ready groups
 * @param readyFloor lower bound of the positions of ready groups
 * @param offered number of deliverable messages, counting for each group at most what one receive takes
 * @param ripe sequence of the first delayed message; all later messages are delayed too
 * @param ripeSentMillis log time of its send; {@link Long#MAX_VALUE} if no message is delayed
 * @param oldestFloor lower bound of the sequences of all messages
 * @param nextMemory number of the next row in {@link FifoTables#MEMORY_LOG}
 * @param memoryFloor number of the first row in {@link FifoTables#MEMORY_LOG}
 * @param memoryMillis log time of that row; {@link Long#MAX_VALUE} if there is none
 * @param memoryReused last row in {@link FifoTables#MEMORY_LOG} with a key that a later row may have taken over; 0 if
 *     there is none
 * @param policy what happens to a message that is received too often
 * @param parked number of parked groups
 * @param review progress of checking blocked groups again after a change of limits; empty if complete
 */
public record FifoStateRow(
        long nextGroup,
        long nextReady,
        long readyFloor,
        long offered,
        long ripe,
        long ripeSentMillis,
        long oldestFloor,
        long nextMemory,
        long memoryFloor,
        long memoryMillis,
        long memoryReused,
        @Proto(absent = "AWS") GroupPolicy policy,
        long parked,
        Optional<GroupReview> review) {
    public static final FifoStateRow EMPTY = new FifoStateRow(
            1, 1, 1, 0, 1, Long.MAX_VALUE, 1, 1, 1, Long.MAX_VALUE, 0, GroupPolicy.AWS, 0, Optional.empty());
}
