package io.sluice.client;

import io.sluice.client.transport.Transport;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.function.Function;

/**
 * Blocking client for queues; {@link #async} returns the asynchronous one. A queue is given by name or URL. Methods
 * throw {@link SluiceException} when a call fails or has no answer within {@link ClientConfig#callTimeout}.
 * Thread-safe.
 */
public final class QueueClient {
    /** Upper bound of the pages read to list all queues. */
    private static final int PAGES_MAX = 10_000;

    private static final int PAGE_MAX = 1000;

    private final Transport transport;
    private final QueueCalls calls;
    private final MessageCalls messages;
    private final MoveCalls moves;
    private final BrowseCalls browses;
    private final AsyncQueueClient async;
    private final ScheduleClient schedules;

    QueueClient(PromptCalls prompt, Transport transport, ClientConfig config) {
        this.transport = transport;
        this.calls = new QueueCalls(prompt);
        this.messages = new MessageCalls(prompt, transport);
        this.moves = new MoveCalls(prompt);
        this.browses = new BrowseCalls(prompt);
        this.async = new AsyncQueueClient(calls, messages, moves, browses, config.callbacks());
        this.schedules = new ScheduleClient(new ScheduleCalls(prompt), config);
    }

    /** Returns the client for scheduled messages. */
    public ScheduleClient schedules() {
        return schedules;
    }

    /** Returns the asynchronous client with the same operations. */
    public AsyncQueueClient async() {
        return async;
    }

    /**
     * Creates a queue with default attributes and returns its URL. Succeeds if the queue exists with the same
     * attributes.
     */
    public String createQueue(String name) {
        return createQueue(name, Map.of(), Map.of());
    }

    /** Creates a queue and returns its URL. Succeeds if the queue exists and the given attributes are equal. */
    public String createQueue(String name, Map<String, String> attributes, Map<String, String> tags) {
        return calls.createQueue(name, attributes, tags).await();
    }

    /** Deletes a queue and all its messages. The name cannot be reused for 60 seconds. */
    public void deleteQueue(String queue) {
        calls.deleteQueue(queue).await();
    }

    /** Returns the URL of a queue. */
    public String queueUrl(String name) {
        return calls.queueUrl(name).await();
    }

    /** Returns the URLs of all queues whose name has this prefix, ordered by name. */
    public List<String> listQueues(String prefix) {
        return all(token -> listQueues(prefix, PAGE_MAX, token));
    }

    /** Returns a page of 1 to 1000 queues whose name has this prefix; an empty token requests the first page. */
    public QueuePage listQueues(String prefix, int pageMax, String nextToken) {
        return calls.listQueues(prefix, pageMax, nextToken).await();
    }

    /** Returns attributes and counters by AWS name; {@code All} returns all of them. */
    public Map<String, String> attributes(String queue, List<String> names) {
        return calls.attributes(queue, names).await();
    }

    /** Changes the given attributes; others keep their value. */
    public void setAttributes(String queue, Map<String, String> attributes) {
        calls.setAttributes(queue, attributes).await();
    }

    /** Adds tags and overwrites existing ones; a queue has at most 50. */
    public void tag(String queue, Map<String, String> tags) {
        calls.tag(queue, tags).await();
    }

    /** Removes tags; unknown keys are ignored. */
    public void untag(String queue, List<String> keys) {
        calls.untag(queue, keys).await();
    }

    /** Returns all tags of a queue. */
    public Map<String, String> tags(String queue) {
        return calls.tags(queue).await();
    }

    /** Adds a statement to the queue's policy. */
    public void addPermission(String queue, Permission permission) {
        calls.addPermission(queue, permission).await();
    }

    /** Removes a statement from the queue's policy. Removing the last statement removes the policy. */
    public void removePermission(String queue, String label) {
        calls.removePermission(queue, label).await();
    }

    /** Deletes all messages of a queue. Allowed once every 60 seconds. */
    public void purge(String queue) {
        calls.purge(queue).await();
    }

    /** Sends a message. When this method returns, a majority of the nodes has written it to disk. */
    public SentMessage send(String queue, OutgoingMessage message) {
        return messages.send(queue, message).await();
    }

    /** Sends 1 to 100 messages, 1 MiB in total. Each succeeds or fails individually. */
    public BatchResult<SentMessage> sendBatch(String queue, List<OutgoingMessage> messages) {
        return this.messages.sendBatch(queue, messages).await();
    }

    /**
     * Receives messages and hides them from other consumers. Returns an empty list when none arrives within the wait
     * time.
     */
    public List<ReceivedMessage> receive(String queue, ReceiveOptions options) {
        return messages.receive(queue, options).await();
    }

    /** Receives messages like {@link #receive}, and tells why others were held back, if any were. */
    public ReceivedMessages poll(String queue, ReceiveOptions options) {
        return messages.poll(queue, options).await();
    }

    /** Deletes a received message. */
    public void delete(String queue, String receipt) {
        messages.delete(queue, receipt).await();
    }

    /** Deletes 1 to 100 received messages. */
    public BatchResult<Done> deleteBatch(String queue, List<String> receipts) {
        return messages.deleteBatch(queue, receipts).await();
    }

    /**
     * Deletes 1 to 100 messages and sends their outputs: up to 10 for each, and 100 of 1 MiB in all. An entry does both
     * or neither. Send it again if its failure is not the sender's fault.
     */
    public BatchResult<Done> deleteAndSendBatch(String queue, SequencedMap<String, List<Output>> outputsByReceipt) {
        return messages.deleteAndSendBatch(queue, outputsByReceipt).await();
    }

    /** Sets the visibility timeout of a received message, counted from now. */
    public void changeVisibility(String queue, VisibilityChange change) {
        messages.changeVisibility(queue, change).await();
    }

    /** Changes the visibility timeout of 1 to 100 received messages, all with the same reason. */
    public BatchResult<Done> changeVisibilityBatch(String queue, List<VisibilityChange> changes) {
        return messages.changeVisibilityBatch(queue, changes).await();
    }

    /** Returns the URLs of all queues that use this one as their dead-letter queue, ordered by name. */
    public List<String> deadLetterSources(String queue) {
        return all(token -> deadLetterSources(queue, PAGE_MAX, token));
    }

    /**
     * Returns a page of 1 to 1000 queues that use this one as their dead-letter queue; an empty token requests the
     * first page.
     */
    public QueuePage deadLetterSources(String queue, int pageMax, String nextToken) {
        return calls.deadLetterSources(queue, pageMax, nextToken).await();
    }

    /**
     * Starts moving the messages that are now in a dead-letter queue, and returns the task handle. As in AWS, the queue
     * is given by its ARN, the attribute {@code QueueArn}.
     */
    public String startMove(String sourceArn, MoveOptions options) {
        return moves.startMove(sourceArn, options).await();
    }

    /** Returns the newest tasks that move messages out of a queue, newest first, at most 10. */
    public List<MoveInfo> listMoves(String sourceArn, int movesMax) {
        return moves.listMoves(sourceArn, movesMax).await();
    }

    /** Cancels a running move task and returns the number of messages already moved. */
    public long cancelMove(String taskHandle) {
        return moves.cancelMove(taskHandle).await();
    }

    /**
     * Returns the recorded events of a message. The queue records them while its attribute {@code TraceRetentionPeriod}
     * is set.
     */
    public MessageTrace trace(String queue, String messageId) {
        return messages.trace(queue, messageId).await();
    }

    /** Returns a page of messages without receiving them: they are not hidden and no receive is counted. */
    public BrowsePage browse(String queue, BrowseOptions options) {
        return browses.browse(queue, options).await();
    }

    /**
     * Returns a page of the messages that match an expression, without receiving them. One call reads up to 100,000
     * messages or for up to one second, whichever comes first; the page has a cursor to continue.
     *
     * @param expression a CEL expression such as {@code body.contains("x") && age > 60}; see {@code queue_browse.proto}
     */
    public BrowsePage search(String queue, String expression, BrowseOptions options) {
        return browses.search(queue, expression, options).await();
    }

    private static List<String> all(Function<String, QueuePage> pages) {
        List<String> urls = new ArrayList<>();
        String token = "";
        for (int i = 0; i < PAGES_MAX; i++) {
            QueuePage page = pages.apply(token);
            urls.addAll(page.urls());
            token = page.nextToken();
            if (token.isEmpty()) {
                break;
            }
        }
        return urls;
    }

    /**
     * Opens a stream on which a node pushes messages, limited by credit. The stream ends when its node fails;
     * {@code QueueConsumer} reconnects.
     */
    public ConsumeStream consume(String queue, ConsumeOptions options, ConsumeListener listener) {
        return ConsumeStream.open(transport, queue, options, listener);
    }

    /** Returns the last known address of the queue's leader; empty when unknown. */
    public String leaderAddress(String queue) {
        return transport.leaderOf(PromptCalls.key(queue)).orElse("");
    }
}
