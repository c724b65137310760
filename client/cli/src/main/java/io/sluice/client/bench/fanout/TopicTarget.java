package io.sluice.client.bench.fanout;

import io.sluice.client.ReceiveOptions;
import io.sluice.client.ReceivedMessage;
import io.sluice.client.SluiceClient;
import io.sluice.client.TopicMessage;
import io.sluice.client.bench.load.Bodies;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** A topic with subscribed queues, each of which is a reader. */
public final class TopicTarget implements FanoutTarget {
    private static final String ENVELOPE_BODY = "\"Message\" : \"";
    private static final String RECEIVES = "ApproximateReceiveCount";
    private static final int LAG_MAX = 2_000;
    private static final int STREAMS = 20;
    private static final int STREAMS_PER_QUEUE_MAX = 4;

    private static final ReceiveOptions POLL =
            new ReceiveOptions(10, Duration.ofSeconds(1), null, List.of(RECEIVES), List.of());

    private final SluiceClient client;
    private final Shape shape;
    private final String topic;
    private final List<String> queues = new ArrayList<>();

    /** What the queues get. */
    public enum Delivery {
        RAW,
        ENVELOPE,
        SIGNED
    }

    /** The queues, and the receivers of each. */
    public record Shape(int queues, int receivers, Delivery delivery, boolean fifo) {
        public Shape {
            FanoutOptions.range("queues", queues, 1, 1_000);
            FanoutOptions.range("receivers", receivers, 0, 1_000 / queues);
        }
    }

    public TopicTarget(SluiceClient client, Shape shape) {
        this.client = client;
        this.shape = shape;
        String name = "bench-" + Bodies.newRun();
        String suffix = shape.fifo() ? ".fifo" : "";
        String signed = Boolean.toString(shape.delivery() == Delivery.SIGNED);
        String raw = Boolean.toString(shape.delivery() == Delivery.RAW);
        this.topic = client.topics().createTopic(name + suffix, Map.of("SignEnvelopes", signed), Map.of());
        for (int i = 0; i < shape.queues(); i++) {
            String queue = name + "-" + i + suffix;
            client.queues().createQueue(queue, shape.fifo() ? Map.of("FifoQueue", "true") : Map.of(), Map.of());
            client.topics().subscribe(topic, queue, Map.of("RawMessageDelivery", raw));
            queues.add(queue);
        }
    }

    @Override
    public int readers() {
        return queues.size();
    }

    @Override
    public int lagMax() {
        return LAG_MAX;
    }

    @Override
    public void send(int sender, long first, List<byte[]> bodies) {
        List<TopicMessage> messages = new ArrayList<>(bodies.size());
        for (int i = 0; i < bodies.size(); i++) {
            TopicMessage message = TopicMessage.of(new String(bodies.get(i), StandardCharsets.US_ASCII));
            messages.add(
                    shape.fifo()
                            ? message.withGroup("g" + sender).withDeduplicationId(sender + "-" + (first + i))
                            : message);
        }
        client.topics().publishBatch(topic, messages).requireSuccess();
    }

    @Override
    public List<Runnable> pollers(Sink sink) {
        if (shape.receivers() == 0) {
            // A stream leases one batch per commit, so a busy queue needs several.
            int streams = Math.max(1, Math.min(STREAMS_PER_QUEUE_MAX, STREAMS / queues.size()));
            return IntStream.range(0, queues.size() * streams)
                    .map(i -> i % queues.size())
                    .<Runnable>mapToObj(reader -> new PushedReader(
                            client.queues(),
                            queues.get(reader),
                            List.of(RECEIVES),
                            messages -> pass(reader, messages, sink)))
                    .toList();
        }
        return IntStream.range(0, queues.size() * shape.receivers())
                .<Runnable>mapToObj(i -> () -> poll(i % queues.size(), sink))
                .toList();
    }

    /** Whether the topic is further behind with its deliveries than readers may be. */
    boolean isBehind() {
        return client.topics().describe(topic).undelivered() > LAG_MAX;
    }

    private void poll(int reader, Sink sink) {
        String queue = queues.get(reader);
        List<ReceivedMessage> messages = client.queues().receive(queue, POLL);
        if (!messages.isEmpty()) {
            pass(reader, messages, sink);
            // A message that is not deleted comes again, marked as a redelivery.
            client.queues()
                    .deleteBatch(
                            queue,
                            messages.stream().map(ReceivedMessage::receipt).toList());
        }
    }

    /** The bodies of a load need no escapes in JSON. */
    private void pass(int reader, List<ReceivedMessage> messages, Sink sink) {
        sink.accept(
                reader,
                shape.fifo() ? 0 : Sink.UNORDERED,
                messages.stream().map(this::body).toList(),
                index -> !"1".equals(messages.get(index).systemAttributes().get(RECEIVES)));
    }

    private String body(ReceivedMessage message) {
        String text = message.body();
        if (shape.delivery() == Delivery.RAW) {
            return text;
        }
        int start = text.indexOf(ENVELOPE_BODY) + ENVELOPE_BODY.length();
        return text.substring(start, text.indexOf('"', start));
    }

    @Override
    public void close() {
        client.topics().deleteTopic(topic);
        queues.forEach(client.queues()::deleteQueue);
    }
}
