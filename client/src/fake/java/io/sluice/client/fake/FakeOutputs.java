package io.sluice.client.fake;

import io.sluice.api.v1.BatchResultErrorEntry;
import io.sluice.api.v1.DeleteAndSendEntry;
import io.sluice.api.v1.Output;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/** Deletes messages with their outputs. Those for queues are delivered; every topic exists, and only records them. */
public final class FakeOutputs {
    private final FakeCluster cluster;
    private final List<Output> sent = new CopyOnWriteArrayList<>();
    private final List<List<DeleteAndSendEntry>> requests = new CopyOnWriteArrayList<>();
    private volatile boolean throttled;
    private volatile boolean unknown;

    FakeOutputs(FakeCluster cluster) {
        this.cluster = cluster;
    }

    /** While this is set, every entry fails, and not by the sender's fault. */
    public void throttle(boolean on) {
        throttled = on;
    }

    /** From now on nodes know no outputs, like those of 0.4.0. */
    public void forget() {
        unknown = true;
    }

    boolean areUnknown() {
        return unknown;
    }

    /** The outputs of all deleted messages, in order. */
    public List<Output> sent() {
        return List.copyOf(sent);
    }

    public List<List<DeleteAndSendEntry>> requests() {
        return List.copyOf(requests);
    }

    /** Returns the failure of each entry, without its id. Called under the cluster's lock. */
    List<Optional<BatchResultErrorEntry.Builder>> deleteAndSend(FakeQueue queue, List<DeleteAndSendEntry> entries) {
        requests.add(entries);
        return entries.stream().map(entry -> deleteAndSend(queue, entry)).toList();
    }

    private Optional<BatchResultErrorEntry.Builder> deleteAndSend(FakeQueue queue, DeleteAndSendEntry entry) {
        if (throttled) {
            return failure("RequestThrottled", "Slow down.", false);
        }
        for (Output output : entry.getOutputsList()) {
            if (output.hasQueueUrl() && cluster.with(output.getQueueUrl(), target -> true) == null) {
                return failure("AWS.SimpleQueueService.NonExistentQueue", "No queue " + output.getQueueUrl(), true);
            }
        }
        if (!queue.has(entry.getReceiptHandle())) {
            return failure("AWS.SimpleQueueService.MessageNotInflight", "Nothing was sent.", true);
        }
        queue.delete(entry.getReceiptHandle());
        for (Output output : entry.getOutputsList()) {
            sent.add(output);
            cluster.with(
                    output.getQueueUrl(),
                    target -> target.send(
                            output.getMessageBody(),
                            output.getMessageAttributesMap(),
                            output.getDelaySeconds(),
                            output.getMessageGroupId(),
                            output.getMessageDeduplicationId()));
        }
        return Optional.empty();
    }

    private static Optional<BatchResultErrorEntry.Builder> failure(String code, String text, boolean senderFault) {
        return Optional.of(BatchResultErrorEntry.newBuilder()
                .setCode(code)
                .setMessage(text)
                .setSenderFault(senderFault));
    }
}
