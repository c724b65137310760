package io.sluice.node.sim;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Lists;
import com.google.protobuf.ByteString;
import io.grpc.MethodDescriptor;
import io.micrometer.core.instrument.Counter;
import io.sluice.api.v1.ConsumerGroupServiceGrpc;
import io.sluice.api.v1.CreatePipeRequest;
import io.sluice.api.v1.CreateStreamRequest;
import io.sluice.api.v1.PipeHandler;
import io.sluice.api.v1.PipeLink;
import io.sluice.api.v1.PutRecordsRequest;
import io.sluice.api.v1.QueueServiceGrpc;
import io.sluice.api.v1.SendMessageBatchRequest;
import io.sluice.api.v1.StreamServiceGrpc;
import io.sluice.node.api.encryption.PayloadCipher;
import io.sluice.node.api.message.Payloads;
import io.sluice.node.command.CatalogQuery;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.command.Command;
import io.sluice.node.command.ConsumerCommand;
import io.sluice.node.command.ConsumerQuery;
import io.sluice.node.command.ConsumerReply;
import io.sluice.node.command.Entry;
import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.Reply;
import io.sluice.node.machine.Machine;
import io.sluice.node.machine.assembly.Machines;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.stream.Pipe;
import io.sluice.node.state.Keys;
import io.sluice.node.state.queue.QueueTables;
import io.sluice.node.worker.firehose.bucket.Bucket;
import io.sluice.node.worker.outbound.HttpClient;
import io.sluice.node.worker.pipe.RunningSteps;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Three simulated nodes that run pipes, their handlers and their bucket, and what a user does with them. */
final class PipeCluster {
    private static final int NODES = 3;
    private static final long RESTART_MILLIS = 4_000;
    private static final TabletId ONE = new TabletId(1);
    private static final TabletId TWO = new TabletId(2);

    final SimulatedRouter router;
    final SimulatedRemote remote;

    /** By key; an object may be written again. */
    final Map<String, String> objects = new TreeMap<>();

    /** Sees each command of a node, and gives the one that is executed instead. */
    UnaryOperator<Command> mistake = command -> command;

    /** Runs before each step of a node, which it gets by its index. */
    IntConsumer beforeStep = node -> {};

    /** Runs within a step, while a node sends this body. */
    BiConsumer<Integer, String> whileSending = (node, body) -> {};

    /** How often a put fails, before or after it has stored its object. */
    int failingPutsPercent;

    /** Puts of these keys fail. */
    Predicate<String> refusedKeys = key -> false;

    private final Map<String, SimulatedHandler> handlers = new TreeMap<>();
    private final SimulatedHeartbeats heartbeats;
    private final Map<Integer, PipeNode> nodes = new TreeMap<>();
    private final Map<Integer, ByteBuffer> stepFiles = new TreeMap<>();

    /** Serves the user's calls. It never ends, and runs no pipes. */
    private final PipeNode api;

    PipeCluster(long seed) {
        this(seed, Machines::create);
    }

    PipeCluster(long seed, Supplier<Machine> machines) {
        router = new SimulatedRouter(seed, machines, MemoryReplicaStore::new, (command, reply, rows) -> {});
        router.form();
        heartbeats = new SimulatedHeartbeats(router);
        Map<TabletId, SimulatedCluster> data = Map.of(ONE, router.tablet(ONE), TWO, router.tablet(TWO));
        data.values().forEach(tablet -> tablet.entriesPerSizeCheck = 16);
        new SimulatedDispatcher(ONE, TWO, data, router.tasks, router.random, queue -> Optional.empty()).begin();
        new SimulatedDispatcher(TWO, ONE, data, router.tasks, router.random, queue -> Optional.empty()).begin();
        api = newNode(0, () -> {}, ByteBuffer.allocate(RunningSteps.BYTES));
        remote = new SimulatedRemote(api);
        var unused = api.workers.drain();
        var unusedTimer = api.process
                .timer()
                .scheduleWithFixedDelay(heartbeats::removeSilentMembers, 0, 250, TimeUnit.MILLISECONDS);
        IntStream.range(0, NODES).forEach(node -> start(node, ByteBuffer.allocate(RunningSteps.BYTES)));
    }

    private void start(int node, ByteBuffer steps) {
        stepFiles.put(node, steps);
        nodes.put(node, newNode(node, () -> beforeStep.accept(node), steps));
    }

    private PipeNode newNode(int node, Runnable step, ByteBuffer steps) {
        SimulatedProcess process = new SimulatedProcess(router, this::execute, step);
        HttpClient http = (url, headers, body, timeout, memory) -> {
            if (url.getHost().equals(PipeNode.REMOTE)) {
                return remote.call(process, headers, body, timeout);
            }
            whileSending.accept(node, new String(body, StandardCharsets.UTF_8));
            return handler(url.getHost()).call(process, headers, body, timeout);
        };
        return new PipeNode(router, node, process, new PipeNode.Outside(http, new FailingBucket(), steps));
    }

    private CompletableFuture<Reply> execute(TabletId tablet, Entry.Item item) {
        if (item.command() instanceof ConsumerCommand.Heartbeat beat) {
            return heartbeats.answer(beat);
        }
        CompletableFuture<Reply> reply =
                router.execute(tablet, item.requestId(), mistake.apply(item.command()), 0, OptionalLong.empty());
        return item.command() instanceof ConsumerCommand.Join join
                ? reply.whenComplete((joined, thrown) -> heartbeats.joined(join))
                : reply;
    }

    SimulatedHandler handler(String host) {
        return handlers.computeIfAbsent(host, any -> new SimulatedHandler());
    }

    /** Ends a node at once, and starts it again a little later. */
    void kill(int node) {
        SimulatedProcess process = Objects.requireNonNull(nodes.get(node)).process;
        if (!process.hasEnded()) {
            process.end();
            ByteBuffer left = ByteBuffer.wrap(
                    Objects.requireNonNull(stepFiles.get(node)).array().clone());
            router.tasks.after(RESTART_MILLIS, () -> start(node, left));
        }
    }

    /** Stops a node in order, with a second for its calls, and starts it again. */
    void restart(int node) {
        PipeNode stopping = Objects.requireNonNull(nodes.get(node));
        var unused = stopping.workers.drain();
        stopping.process.after(1_000, () -> {
            var unusedLeave = stopping.workers.leave();
        });
        stopping.process.after(2_000, () -> kill(node));
    }

    void pass(long millis) {
        router.tasks.runUntil(() -> false, millis);
    }

    /** Sets all clocks forward. */
    void jump(Duration time) {
        router.clockAheadMillis += time.toMillis();
        Stream.of(TabletId.CATALOG, ONE, TWO)
                .flatMap(tablet -> router.tablet(tablet).replicas.stream())
                .forEach(replica -> replica.skewMillis = router.clockAheadMillis);
    }

    /** What the nodes have counted for a pipe since they started. */
    double expiredRecords(String pipe) {
        return Stream.concat(Stream.of(api), nodes.values().stream())
                .flatMap(node -> node.meters.find("sluice.pipe.expired.records").tag("pipe", pipe).counters().stream())
                .mapToDouble(Counter::count)
                .sum();
    }

    /** Returns whether it has come true within the time. */
    boolean passUntil(BooleanSupplier done, long millisMax) {
        for (long millis = 0; millis < millisMax && !done.getAsBoolean(); millis += 500) {
            pass(500);
        }
        return done.getAsBoolean();
    }

    <T> T await(CompletableFuture<T> future) {
        assertThat(router.tasks.runUntil(future::isDone, 60_000)).isTrue();
        return future.join();
    }

    <Q, R> R call(MethodDescriptor<Q, R> method, Q request) {
        return await(api.call(method, request));
    }

    /** With attempts, it gets the dead-letter queue dead-NAME. */
    CatalogReply.Placed createQueue(String name, int attempts) {
        return createQueue(name, attempts, 2);
    }

    CatalogReply.Placed createQueue(String name, int attempts, int visibilitySeconds) {
        return createQueue(name, attempts, Map.of("VisibilityTimeout", Integer.toString(visibilitySeconds)));
    }

    CatalogReply.Placed createQueue(String name, int attempts, Map<String, String> settings) {
        SortedMap<String, String> attributes = new TreeMap<>(settings);
        if (name.endsWith(".fifo")) {
            attributes.putAll(Map.of("FifoQueue", "true", "ContentBasedDeduplication", "true"));
        }
        Optional<QueueCommand.Redrive> redrive = Optional.of("dead-" + name)
                .filter(any -> attempts > 0)
                .map(dead -> {
                    CatalogReply.Placed target = createQueue(dead, 0);
                    return new QueueCommand.Redrive(target.resource(), target.tablet(), attempts, dead);
                });
        redrive.ifPresent(any -> attributes.put("RedrivePolicy", "{}"));
        return await(router.create(
                new ResourceName(ResourceKind.QUEUE, SimulatedRouter.ACCOUNT, name),
                id -> new QueueCommand.Create(id, name, attributes, new TreeMap<>(), redrive)));
    }

    /** In a FIFO queue, the message group is the text's key. */
    void send(String queue, List<String> texts) {
        for (List<String> batch : Lists.partition(texts, 10)) {
            SendMessageBatchRequest.Builder request =
                    SendMessageBatchRequest.newBuilder().setQueueUrl(queue);
            for (String text : batch) {
                var entry = request.addEntriesBuilder()
                        .setId(text.replace(' ', '-'))
                        .setMessageBody(text);
                if (queue.endsWith(".fifo")) {
                    entry.setMessageGroupId(keyOf(text));
                }
            }
            assertThat(call(QueueServiceGrpc.getSendMessageBatchMethod(), request.build())
                            .getFailedList())
                    .isEmpty();
        }
    }

    /** It has four shards. */
    void createStream(String name) {
        CreateStreamRequest.Builder request = CreateStreamRequest.newBuilder().setStreamName(name);
        request.getStreamModeDetailsBuilder().setStreamMode("ON_DEMAND");
        call(StreamServiceGrpc.getCreateStreamMethod(), request.build());
    }

    void put(String stream, List<String> texts) {
        for (List<String> batch : Lists.partition(texts, 500)) {
            PutRecordsRequest.Builder request = PutRecordsRequest.newBuilder().setStreamName(stream);
            batch.forEach(text -> request.addRecordsBuilder()
                    .setPartitionKey(keyOf(text))
                    .setData(ByteString.copyFromUtf8(text + "\n")));
            assertThat(call(StreamServiceGrpc.getPutRecordsMethod(), request.build())
                            .getFailedRecordCount())
                    .isZero();
        }
    }

    /** A text ends with its key. */
    static String keyOf(String text) {
        return text.substring(text.lastIndexOf(' ') + 1);
    }

    /** The handler has the pipe's name as its host. */
    void createPipe(CreatePipeRequest.Builder source, String name, UnaryOperator<PipeHandler.Builder> settings) {
        source.getPipeBuilder()
                .setPipeName(name)
                .setHandler(settings.apply(PipeHandler.newBuilder().addUrls("http://" + name + "/")));
        call(ConsumerGroupServiceGrpc.getCreatePipeMethod(), source.build());
    }

    void push(String queue, String remoteQueue) {
        link(queue, PipeLink.newBuilder().setRemoteTarget(PipeNode.REMOTE + ":" + remoteQueue));
    }

    void pull(String remoteQueue, String queue) {
        link(queue, PipeLink.newBuilder().setRemoteSource(PipeNode.REMOTE + ":" + remoteQueue));
    }

    private void link(String queue, PipeLink.Builder link) {
        CreatePipeRequest.Builder request = ofQueue(queue);
        request.getPipeBuilder().setPipeName("link").setLink(link);
        call(ConsumerGroupServiceGrpc.getCreatePipeMethod(), request.build());
    }

    static CreatePipeRequest.Builder ofQueue(String queue) {
        return CreatePipeRequest.newBuilder().setSourceQueueName(queue);
    }

    static CreatePipeRequest.Builder ofStream(String stream) {
        return CreatePipeRequest.newBuilder().setStreamName(stream);
    }

    List<Pipe> pipes() {
        return ((ConsumerReply.Pipes) await(router.query(TabletId.CATALOG, new ConsumerQuery.ListPipes(), 0))).pipes();
    }

    /** The bodies that a queue has, in its order. */
    List<String> stored(String queue) {
        return stored(new ResourceName(ResourceKind.QUEUE, SimulatedRouter.ACCOUNT, queue));
    }

    /** Those of the only queue on a stream. */
    List<String> references() {
        return stored(pipes().stream()
                .filter(pipe -> pipe.isOf(ResourceKind.STREAM_QUEUE))
                .findFirst()
                .flatMap(Pipe::ownerName)
                .orElseThrow());
    }

    private List<String> stored(ResourceName name) {
        var queue = (CatalogReply.Placed) await(router.query(TabletId.CATALOG, new CatalogQuery.Locate(name), 0));
        List<String> found = new ArrayList<>();
        TabletId tablet = queue.tablet();
        router.tasks.runUntil(() -> router.tablet(tablet).leader().isPresent(), 60_000);
        router.tablet(tablet).leader().orElseThrow().store().read(view -> {
            view.scan(
                    QueueTables.MESSAGES,
                    new Keys.InResource(queue.resource(), 0),
                    new Keys.InResource(queue.resource(), -1L),
                    (key, row) -> found.add(body(row.payload())));
            return true;
        });
        return found;
    }

    private static String body(Bytes payload) {
        return Payloads.open(payload, new PayloadCipher())
                .getBody()
                .toStringUtf8()
                .strip();
    }

    private final class FailingBucket implements Bucket {
        @Override
        public void put(String key, byte[] content) throws IOException {
            if (refusedKeys.test(key)) {
                throw new IOException("the key is refused");
            }
            failSometimes();
            objects.put(key, new String(content, StandardCharsets.UTF_8));
            failSometimes();
        }

        @Override
        public boolean has(String key) throws IOException {
            failSometimes();
            return objects.containsKey(key);
        }

        private void failSometimes() throws IOException {
            if (router.random.percent(failingPutsPercent)) {
                throw new IOException("the store is away");
            }
        }
    }
}
