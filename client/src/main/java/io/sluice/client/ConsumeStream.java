package io.sluice.client;

import io.sluice.api.v1.BatchResultErrorEntry;
import io.sluice.api.v1.ConsumeAcknowledge;
import io.sluice.api.v1.ConsumeCredit;
import io.sluice.api.v1.ConsumeDeleteAndSend;
import io.sluice.api.v1.ConsumeExtend;
import io.sluice.api.v1.ConsumeFinish;
import io.sluice.api.v1.ConsumeHeartbeat;
import io.sluice.api.v1.ConsumeOutcome;
import io.sluice.api.v1.ConsumeRelease;
import io.sluice.api.v1.ConsumeRequest;
import io.sluice.api.v1.ConsumeResponse;
import io.sluice.api.v1.ConsumeStart;
import io.sluice.api.v1.QueueServiceGrpc;
import io.sluice.client.transport.CallFailure;
import io.sluice.client.transport.OpenStream;
import io.sluice.client.transport.StreamListener;
import io.sluice.client.transport.Transport;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;

/**
 * A stream of messages from one node. Acknowledge, extend and release take 1 to 100 receipts and a tag chosen by the
 * caller, which {@link ConsumeListener#outcome} returns; with tag 0, only failures are reported. Requests sent after
 * the stream has ended are dropped. Thread-safe.
 */
public final class ConsumeStream implements AutoCloseable {
    /** How a node of 0.4.0 ends a stream at {@link #deleteAndSend}. */
    private static final String UNKNOWN_STEP = "A step of the stream has no content.";

    private final OpenStream<ConsumeRequest, ConsumeResponse> stream;

    private ConsumeStream(OpenStream<ConsumeRequest, ConsumeResponse> stream) {
        this.stream = stream;
    }

    static ConsumeStream open(Transport transport, String queue, ConsumeOptions options, ConsumeListener listener) {
        ConsumeStart.Builder start = ConsumeStart.newBuilder()
                .setQueueUrl(queue)
                .setCredit(options.credit())
                .addAllMessageSystemAttributeNames(options.systemAttributes())
                .addAllMessageAttributeNames(options.attributes())
                .setHeartbeatSeconds(Wire.seconds(options.heartbeat()))
                .setConsumerName(options.consumerName())
                .setKeepLeases(options.keepsLeases());
        if (options.visibility() != null) {
            start.setVisibilityTimeout(Wire.seconds(options.visibility()));
        }
        OpenStream<ConsumeRequest, ConsumeResponse> stream =
                transport.stream(QueueServiceGrpc.getConsumeMethod(), PromptCalls.key(queue), new Ear(listener));
        stream.send(ConsumeRequest.newBuilder().setStart(start).build());
        return new ConsumeStream(stream);
    }

    /** Grants credit for 1 to 10,000 further messages. */
    public void credit(int messages) {
        stream.send(ConsumeRequest.newBuilder()
                .setCredit(ConsumeCredit.newBuilder().setMessages(messages))
                .build());
    }

    /** Tells the node that the consumer is alive; needed in a session when nothing else is sent. */
    public void heartbeat() {
        stream.send(ConsumeRequest.newBuilder()
                .setHeartbeat(ConsumeHeartbeat.getDefaultInstance())
                .build());
    }

    /** Deletes processed messages. */
    public void acknowledge(List<String> receipts, long tag) {
        stream.send(ConsumeRequest.newBuilder()
                .setAcknowledge(ConsumeAcknowledge.newBuilder()
                        .addAllReceiptHandles(receipts)
                        .setTag(tag))
                .build());
    }

    /** See {@link QueueClient#deleteAndSendBatch}. The stream still holds a message whose entry has failed. */
    public void deleteAndSend(SequencedMap<String, List<Output>> outputsByReceipt, long tag) {
        stream.send(ConsumeRequest.newBuilder()
                .setDeleteAndSend(ConsumeDeleteAndSend.newBuilder()
                        .addAllEntries(Wire.outputEntries(outputsByReceipt))
                        .setTag(tag))
                .build());
    }

    /** Extends the visibility timeout to 1 s to 12 h from now. */
    public void extend(List<String> receipts, Duration visibility, long tag) {
        stream.send(ConsumeRequest.newBuilder()
                .setExtend(ConsumeExtend.newBuilder()
                        .addAllReceiptHandles(receipts)
                        .setVisibilityTimeout(Wire.seconds(visibility))
                        .setTag(tag))
                .build());
    }

    /** Returns messages to the queue. They become visible after 0 s to 12 h. */
    public void release(List<String> receipts, Duration visibility, long tag) {
        release(receipts, visibility, tag, "");
    }

    /**
     * Returns messages to the queue with a reason. They become visible after 0 s to 12 h.
     *
     * @param reason what went wrong, up to 256 characters; shown in traces and dead letters
     */
    public void release(List<String> receipts, Duration visibility, long tag, String reason) {
        send(releaseOf(receipts, visibility, tag, reason));
    }

    /** Like a release, but the queue's RetryPolicy replaces the delay, if it has one. */
    public void fail(List<String> receipts, Duration defaultDelay, long tag, String reason) {
        send(releaseOf(receipts, defaultDelay, tag, reason).setDefaultDelay(true));
    }

    /** Makes messages dead letters at once. Without a dead-letter queue this is like {@link #fail}. */
    public void reject(List<String> receipts, Duration defaultDelay, long tag, String reason) {
        send(releaseOf(receipts, defaultDelay, tag, reason).setReject(true));
    }

    private static ConsumeRelease.Builder releaseOf(List<String> receipts, Duration delay, long tag, String reason) {
        return ConsumeRelease.newBuilder()
                .setReason(reason)
                .addAllReceiptHandles(receipts)
                .setVisibilityTimeout(Wire.seconds(delay))
                .setTag(tag);
    }

    private void send(ConsumeRelease.Builder release) {
        stream.send(ConsumeRequest.newBuilder().setRelease(release).build());
    }

    /** Returns messages that no handler has seen. They become visible at once, and this receive does not count. */
    public void returnUnseen(List<String> receipts, long tag) {
        stream.send(ConsumeRequest.newBuilder()
                .setRelease(ConsumeRelease.newBuilder()
                        .setUnseen(true)
                        .addAllReceiptHandles(receipts)
                        .setTag(tag))
                .build());
    }

    /** Like {@link #finish}, but all messages that are not yet acknowledged or released return as unseen. */
    public void finishUnseen() {
        stream.send(ConsumeRequest.newBuilder()
                .setFinish(ConsumeFinish.getDefaultInstance())
                .build());
        finish();
    }

    /** Half-closes the stream: nothing more will be sent, and the node then ends the stream. */
    public void finish() {
        stream.halfClose();
    }

    /** Ends the stream because its node does not answer. The next stream avoids that node. */
    public void abandon(String why) {
        stream.abandon(why);
    }

    /** Ends the stream immediately. */
    @Override
    public void close() {
        stream.cancel("closed by the consumer");
    }

    /** Converts protocol messages to listener events. */
    private record Ear(ConsumeListener listener) implements StreamListener<ConsumeResponse> {
        @Override
        public void heard(ConsumeResponse message) {
            switch (message.getStepCase()) {
                case STARTED -> {
                    if (message.getStarted().getSession()) {
                        listener.sessionBegun();
                    }

                    listener.started(message.getStarted().getNodeId());
                }
                case LEASE_LOST -> listener.leasesLost(message.getLeaseLost().getReceiptHandlesList());
                case WITHHELD ->
                    listener.withheld(
                            message.getWithheld().getReason(),
                            message.getWithheld().getForgotten());
                case MESSAGES ->
                    listener.received(Wire.received(
                            message.getMessages().getMessagesList(),
                            message.getMessages().getFencingNumbersList()));
                case OUTCOME -> outcome(message.getOutcome());
                case STEP_NOT_SET -> {
                    // Ignore steps that a newer server may add.
                }
            }
        }

        private void outcome(ConsumeOutcome outcome) {
            Map<String, BatchResult.Failure> failed = new LinkedHashMap<>();
            for (BatchResultErrorEntry entry : outcome.getFailedList()) {
                failed.put(entry.getId(), Wire.failure(entry));
            }
            listener.outcome(outcome.getTag(), outcome.getSucceeded(), failed);
        }

        @Override
        public void ended(CallFailure reason) {
            SluiceException error = Pending.translate(reason);
            listener.ended(
                    UNKNOWN_STEP.equals(error.getMessage())
                            ? new SluiceException.Rejected(
                                    "UnsupportedOperation", "the node is too old for outputs; upgrade the cluster")
                            : error);
        }
    }
}
