package io.sluice.client;

import io.sluice.api.v1.ListMessageGroupsRequest;
import io.sluice.api.v1.ListMessageGroupsResponse;
import io.sluice.api.v1.MessageGroup;
import io.sluice.api.v1.ParkMessageGroupRequest;
import io.sluice.api.v1.QueueServiceGrpc;
import io.sluice.api.v1.ReleaseMessageGroupRequest;
import io.sluice.api.v1.ReleaseMessageGroupResponse;
import io.sluice.api.v1.ResumeMessageGroupRequest;
import io.sluice.api.v1.SetGroupPolicyRequest;
import io.sluice.api.v1.SkipMessageGroupHeadRequest;
import io.sluice.api.v1.SkipMessageGroupHeadResponse;
import java.time.Instant;

/**
 * Inspects message groups of FIFO queues, sets what happens to messages that keep failing, and parks or resumes groups.
 * A queue is given by name or URL. Methods throw {@link SluiceException} when a call fails or has no answer in time.
 * Thread-safe.
 */
public final class GroupClient {
    private final PromptCalls calls;

    GroupClient(PromptCalls calls) {
        this.calls = calls;
    }

    /** Sets the AWS behavior: a message that keeps failing is received again and again, and blocks its group. */
    public void block(String queue) {
        setPolicy(queue, "block", 0);
    }

    /** Moves a message to the dead-letter queue of the RedrivePolicy at the next receive after this many, 1 to 1000. */
    public void skipAfter(String queue, int receives) {
        setPolicy(queue, "skip", receives);
    }

    /** Parks the group of a message at the next receive after this many, 1 to 1000, until the group is resumed. */
    public void parkAfter(String queue, int receives) {
        setPolicy(queue, "park", receives);
    }

    private void setPolicy(String queue, String onPoison, int receives) {
        SetGroupPolicyRequest request = SetGroupPolicyRequest.newBuilder()
                .setQueueUrl(queue)
                .setOnPoison(onPoison)
                .setMaxReceiveCount(receives)
                .setRequestId(calls.requestId())
                .build();
        calls.await(QueueServiceGrpc.getSetGroupPolicyMethod(), request, queue, Done::of);
    }

    /**
     * Returns a page of the groups that have messages.
     *
     * @param state only groups in this state, such as {@code parked}; empty for all
     * @param groupsMax page size, 1 to 100
     * @param nextToken token of the previous page; empty for the first page
     */
    public GroupPage list(String queue, String state, int groupsMax, String nextToken) {
        ListMessageGroupsRequest request = ListMessageGroupsRequest.newBuilder()
                .setQueueUrl(queue)
                .setState(state)
                .setMaxResults(groupsMax)
                .setNextToken(nextToken)
                .build();
        return calls.await(QueueServiceGrpc.getListMessageGroupsMethod(), request, queue, GroupClient::page);
    }

    private static GroupPage page(ListMessageGroupsResponse page) {
        return new GroupPage(
                page.getGroupsList().stream().map(GroupClient::group).toList(),
                page.getNextToken(),
                page.getOnPoison(),
                page.getMaxReceiveCount(),
                page.getParkedGroups());
    }

    private static GroupInfo group(MessageGroup group) {
        return new GroupInfo(
                group.getMessageGroupId(),
                group.getState(),
                group.getVisible(),
                group.getInFlight(),
                group.getDelayed(),
                group.getHeadMessageId(),
                group.getHeadReceiveCount(),
                Instant.ofEpochMilli(group.getSinceTimestamp()),
                Instant.ofEpochMilli(group.getBlockedUntilTimestamp()));
    }

    /**
     * Moves the first message of a group to the dead-letter queue of the RedrivePolicy. Refused unless a receive of it
     * has failed, or the group is parked.
     *
     * @return the id of the message
     */
    public String skipHead(String queue, String group) {
        return skipHead(queue, group, "");
    }

    /** Moves this message to the dead-letter queue, in any state. Refused unless it is the first of its group. */
    public String skipHead(String queue, String group, String messageId) {
        return skip(queue, group, messageId, false);
    }

    /**
     * Deletes the first message of a group. Refused unless a receive of it has failed, and it is not in flight.
     *
     * @return the id of the message
     */
    public String discardHead(String queue, String group) {
        return discardHead(queue, group, "");
    }

    /** Deletes this message, in any state. Refused unless it is the first of its group. */
    public String discardHead(String queue, String group, String messageId) {
        return skip(queue, group, messageId, true);
    }

    private String skip(String queue, String group, String messageId, boolean discard) {
        SkipMessageGroupHeadRequest request = SkipMessageGroupHeadRequest.newBuilder()
                .setQueueUrl(queue)
                .setMessageGroupId(group)
                .setMessageId(messageId)
                .setDiscard(discard)
                .setRequestId(calls.requestId())
                .build();
        return calls.await(
                QueueServiceGrpc.getSkipMessageGroupHeadMethod(),
                request,
                queue,
                SkipMessageGroupHeadResponse::getMessageId);
    }

    /** Parks a group: none of its messages is received until the group is resumed. */
    public void park(String queue, String group) {
        ParkMessageGroupRequest request = ParkMessageGroupRequest.newBuilder()
                .setQueueUrl(queue)
                .setMessageGroupId(group)
                .setRequestId(calls.requestId())
                .build();
        calls.await(QueueServiceGrpc.getParkMessageGroupMethod(), request, queue, Done::of);
    }

    /** Resumes a parked group, in order. */
    public void resume(String queue, String group) {
        ResumeMessageGroupRequest request = ResumeMessageGroupRequest.newBuilder()
                .setQueueUrl(queue)
                .setMessageGroupId(group)
                .setRequestId(calls.requestId())
                .build();
        calls.await(QueueServiceGrpc.getResumeMessageGroupMethod(), request, queue, Done::of);
    }

    /**
     * Returns a message to the queue, together with the later messages of its group from the same receive. All are
     * visible again immediately, in order.
     *
     * @return the number of messages returned to the queue
     */
    public int release(String queue, String receipt) {
        ReleaseMessageGroupRequest request = ReleaseMessageGroupRequest.newBuilder()
                .setQueueUrl(queue)
                .setReceiptHandle(receipt)
                .setRequestId(calls.requestId())
                .build();
        return calls.await(
                QueueServiceGrpc.getReleaseMessageGroupMethod(),
                request,
                queue,
                ReleaseMessageGroupResponse::getReleased);
    }
}
