package io.sluice.client.consumer;

import io.sluice.client.OutgoingMessage;
import io.sluice.client.Output;
import io.sluice.client.ReceivedMessage;
import io.sluice.client.TopicMessage;
import java.util.ArrayList;
import java.util.List;

/**
 * One receive of a message, to which its handler can add outputs. They are sent if, and only if, this receive deletes
 * the message. Thread-safe.
 *
 * <pre>{@code
 * Delivery step = Delivery.current();
 * step.publish("paid", TopicMessage.of(message.body()));
 * step.send("receipts", OutgoingMessage.of(receipt(message)));
 * }</pre>
 *
 * <p>Adding an output throws {@link IllegalArgumentException} beyond 10 outputs or 1 MiB, and
 * {@link IllegalStateException} after the handler has ended. If the cluster refuses one, the handler has failed.
 */
public final class Delivery {
    static final int BYTES_MAX = 1 << 20;

    private static final int OUTPUTS_MAX = 10;
    private static final ScopedValue<Delivery> CURRENT = ScopedValue.newInstance();

    private final List<Output> outputs = new ArrayList<>();
    private long bytes;
    private boolean ended;

    private Delivery() {}

    /** The delivery of the handler that runs on this thread. Throws {@link IllegalStateException} elsewhere. */
    public static Delivery current() {
        return CURRENT.orElseThrow(() -> new IllegalStateException("only the thread of a handler has a delivery"));
    }

    /** Calls a handler as a consumer does, and returns its outputs without sending them. Also for unit tests. */
    public static List<Output> outputsOf(MessageHandler handler, ReceivedMessage message) throws Exception {
        Delivery delivery = new Delivery();
        try {
            ScopedValue.where(CURRENT, delivery).call(() -> {
                handler.handle(message);
                return delivery;
            });
        } finally {
            delivery.end();
        }
        return List.copyOf(delivery.outputs);
    }

    /** Adds an output for a queue, given by its name or URL. */
    public void send(String queue, OutgoingMessage message) {
        add(Output.of(queue, message));
    }

    /** Adds an output for a topic, given by its name or ARN. */
    public void publish(String topic, TopicMessage message) {
        add(Output.of(topic, message));
    }

    private synchronized void add(Output output) {
        if (ended) {
            throw new IllegalStateException("the handler has ended, so this output would not be sent");
        }
        if (outputs.size() == OUTPUTS_MAX) {
            throw new IllegalArgumentException("a message has at most " + OUTPUTS_MAX + " outputs");
        }
        long total = bytes + output.sizeBytes();
        if (total > BYTES_MAX) {
            throw new IllegalArgumentException("the outputs of a message have at most 1 MiB, not " + total + " bytes");
        }
        bytes = total;
        outputs.add(output);
    }

    private synchronized void end() {
        ended = true;
    }
}
