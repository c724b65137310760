package io.sluice.cluster.clients;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall;
import io.grpc.ForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.sluice.client.ClientConfig;
import io.sluice.client.Interceptors;
import io.sluice.client.OutgoingMessage;
import io.sluice.client.OutgoingRecord;
import io.sluice.client.QueueSender;
import io.sluice.client.SentMessage;
import io.sluice.client.SluiceClient;
import io.sluice.client.SluiceException;
import io.sluice.client.StreamConsumer;
import io.sluice.client.StreamConsumerOptions;
import io.sluice.client.StreamProducer;
import io.sluice.client.StreamRecord;
import io.sluice.client.TopicMessage;
import io.sluice.client.consumer.ConsumerSettings;
import io.sluice.client.consumer.Delivery;
import io.sluice.client.consumer.QueueConsumer;
import io.sluice.client.consumer.Reject;
import io.sluice.client.preset.Recommended;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The program of {@link ClientBehaviourTest} in Java. Those in the other languages do and print the same.
 *
 * <ul>
 *   <li>{@code send QUEUE}: sends the words of each line to one message group and flushes; {@code resume} resumes it
 *   <li>{@code call QUEUE}: sends each line with a call of its own
 *   <li>{@code publish TOPIC}: publishes the words of each line, which are {@code KEY=BODY}
 *   <li>{@code put STREAM COUNT}: puts the numbers from 0 under one key
 *   <li>{@code work QUEUE CONCURRENCY TIMEOUT_SECONDS}: handles messages as their bodies say, until the input ends
 *   <li>{@code member STREAM MILLIS}: takes so long for each record; the queue of the same name gets dead letters
 * </ul>
 */
public final class BehaviourProgram {
    private static final BufferedReader INPUT =
            new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));

    private BehaviourProgram() {}

    public static void main(String[] words) throws IOException {
        Map<String, String> environment = System.getenv();
        ClientConfig config = Recommended.config(environment)
                .withCallTimeout(Duration.ofSeconds(Long.parseLong(environment.getOrDefault("TIMEOUT_SECONDS", ""))));
        try (SluiceClient client = Interceptors.open(config, new WithoutLeaderHints())) {
            String name = words[1];
            switch (words[0]) {
                case "send" -> send(Recommended.sender(client, name));
                case "call" ->
                    INPUT.lines()
                            .forEach(line -> say(
                                    "called", outcome(client.queues().async().send(name, OutgoingMessage.of(line)))));
                case "publish" -> INPUT.lines().forEach(line -> publish(client, name, line));
                case "put" -> put(client, name, Integer.parseInt(words[2]));
                case "work" -> work(client, name, Integer.parseInt(words[2]), Integer.parseInt(words[3]));
                case "member" -> member(client, name, Integer.parseInt(words[2]));
                default -> throw new IllegalArgumentException(words[0]);
            }
        }
    }

    private static void send(QueueSender sender) throws IOException {
        for (String line = INPUT.readLine(); line != null; line = INPUT.readLine()) {
            if (line.equals("resume")) {
                sender.resume("g");
                continue;
            }
            List<CompletableFuture<SentMessage>> results = Stream.of(line.split(" ", -1))
                    .map(body -> sender.send(OutgoingMessage.of(body).withGroup("g")))
                    .toList();
            List<String> outcomes =
                    results.stream().map(BehaviourProgram::outcome).toList();
            say("flushed", isFlushed(sender) ? "ok" : "failed");
            say("outcomes", String.join(" ", outcomes));
        }
    }

    private static void publish(SluiceClient client, String topic, String line) {
        List<String> outcomes = new ArrayList<>();
        for (String word : line.split(" ", -1)) {
            String[] parts = word.split("=", -1);
            try {
                TopicMessage message = TopicMessage.of(parts[1]).withKey(parts[0]);
                outcomes.add(client.topics().publish(topic, message).replayed() ? "replayed" : "ok");
            } catch (SluiceException.Rejected refused) {
                outcomes.add(refused.code());
            }
        }
        say("outcomes", String.join(" ", outcomes));
    }

    private static boolean isFlushed(QueueSender sender) {
        try {
            return sender.flush(Duration.ofMinutes(2));
        } catch (SluiceException failed) {
            return false;
        }
    }

    private static void put(SluiceClient client, String stream, int count) {
        try (StreamProducer producer = client.streams().producer(stream)) {
            for (int number = 0; number < count; number++) {
                var unused = producer.send(OutgoingRecord.of("key", Integer.toString(number)));
            }
        }
    }

    private static void work(SluiceClient client, String queue, int concurrency, int timeoutSeconds)
            throws IOException {
        ConsumerSettings settings = Recommended.worker(concurrency)
                .withVisibility(Duration.ofSeconds(15))
                .withRetryDelay(Duration.ofSeconds(1), Duration.ofSeconds(1))
                .withHandlerTimeout(Duration.ofSeconds(timeoutSeconds))
                .withDrain(Duration.ofSeconds(1));
        try (QueueConsumer unused =
                QueueConsumer.start(client.queues(), queue, settings, message -> handle(message.body()))) {
            System.in.transferTo(OutputStream.nullOutputStream());
        }
    }

    private static void handle(String body) throws InterruptedException {
        say("begin", body);
        if (body.startsWith("output ")) { // output TARGET TEXT, for the topic and the queue of that name
            String[] words = body.split(" ", -1);
            Delivery.current().publish(words[1], TopicMessage.of(words[2]));
            Delivery.current().send(words[1], OutgoingMessage.of(words[2]));
        }
        switch (body) {
            case "reject" -> throw new Reject("no such card");
            case "fail" -> throw new IllegalStateException("card declined");
            case "panic" -> throw new AssertionError("card declined");
            case "exit" -> Runtime.getRuntime().halt(3);
            case "hang" -> {
                try {
                    new CountDownLatch(1).await();
                } finally {
                    say("cancelled", "");
                }
            }
            default -> say("end", body);
        }
    }

    private static void member(SluiceClient client, String stream, int millis) throws IOException {
        StreamConsumerOptions options =
                StreamConsumerOptions.of(stream, "readers").withBatch(2).withDeadLetters(stream, 1);
        try (StreamConsumer unused =
                client.consumerGroups().consume(options, lease -> record -> read(record, millis))) {
            System.in.transferTo(OutputStream.nullOutputStream());
        }
    }

    /** One record at a time, as in the other languages. */
    private static synchronized void read(StreamRecord record, int millis) throws InterruptedException {
        if (record.partitionKey().equals("fail")) {
            throw new IllegalStateException("card declined");
        }
        say("record", record.partitionKey());
        TimeUnit.MILLISECONDS.sleep(millis);
    }

    private static String outcome(CompletableFuture<?> result) {
        return result.handle((done, thrown) -> {
                    if (thrown == null) {
                        return "ok";
                    }
                    return thrown instanceof SluiceException.Rejected rejected ? rejected.code() : "Unavailable";
                })
                .join();
    }

    private static void say(String event, String text) {
        System.out.println("{\"event\": \"" + event + "\", \"text\": \"" + text + "\"}");
    }

    /** Or the client would go around the test's link. */
    private static final class WithoutLeaderHints implements ClientInterceptor {
        private static final Metadata.Key<String> LEADER =
                Metadata.Key.of("sluice-leader", Metadata.ASCII_STRING_MARSHALLER);

        @Override
        public <Q, R> ClientCall<Q, R> interceptCall(MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
            return new ForwardingClientCall.SimpleForwardingClientCall<>(next.newCall(method, options)) {
                @Override
                public void start(Listener<R> listener, Metadata headers) {
                    super.start(new Filter<>(listener), headers);
                }
            };
        }

        private static final class Filter<R>
                extends ForwardingClientCallListener.SimpleForwardingClientCallListener<R> {
            Filter(ClientCall.Listener<R> listener) {
                super(listener);
            }

            @Override
            public void onHeaders(Metadata headers) {
                headers.discardAll(LEADER);
                super.onHeaders(headers);
            }

            @Override
            public void onClose(Status status, Metadata trailers) {
                trailers.discardAll(LEADER);
                super.onClose(status, trailers);
            }
        }
    }
}
