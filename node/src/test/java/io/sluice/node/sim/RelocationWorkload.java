package io.sluice.node.sim;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.sluice.node.api.message.Payloads;
import io.sluice.node.api.resource.Arn;
import io.sluice.node.cluster.memory.MemoryBudget;
import io.sluice.node.command.CatalogCommand;
import io.sluice.node.command.CatalogReply.Placed;
import io.sluice.node.command.Command;
import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.QueueReply;
import io.sluice.node.command.Reply;
import io.sluice.node.command.ScheduleCommand;
import io.sluice.node.command.TopicCommand;
import io.sluice.node.leader.topic.DeliveryMeters;
import io.sluice.node.leader.topic.TopicDelivery;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.Limits;
import io.sluice.node.model.Output;
import io.sluice.node.model.RequestId;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.queue.Deletion;
import io.sluice.node.model.queue.IdempotencyKey;
import io.sluice.node.model.queue.Outgoing;
import io.sluice.node.model.queue.Receipt;
import io.sluice.node.model.queue.RetryPolicy;
import io.sluice.node.model.queue.VisibilityPurpose;
import io.sluice.node.model.topic.Publication;
import io.sluice.node.model.topic.Subscriber;
import io.sluice.node.model.topic.TopicSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The users of a {@link RelocationSimulation}. Two queues subscribe to a topic, and their dead letters go to a third,
 * or at times to a deleted one. Each call goes to any tablet that its queue has ever had.
 */
final class RelocationWorkload {
    private static final String ACCOUNT = SimulatedRouter.ACCOUNT;
    private static final String REGION = "us-east-1";

    final List<Queue> queues;
    final Placed topic;

    private final RelocationCluster cluster;
    private final RelocationChecker checker;
    private final SeededRandom random;
    private final boolean fifo;

    /** A purge forgets deduplication ids and keys, so a seed has either purges or repeated sends. */
    private final boolean purges;

    private final Queue dead;
    private final Queue missing;
    private final List<Call> calls = new ArrayList<>();
    private Optional<TopicDelivery> delivery = Optional.empty();
    private int numbers;

    record Queue(ResourceName name, ResourceId id, List<TabletId> addresses) {}

    private record Call(Queue queue, RequestId id, Command command) {}

    RelocationWorkload(RelocationCluster cluster, RelocationChecker checker, boolean fifo) {
        this.cluster = cluster;
        this.checker = checker;
        this.fifo = fifo;
        random = cluster.random;
        purges = random.percent(30);
        queues = List.of(create("a"), create("b"), create("dead"));
        dead = queues.getLast();
        missing = create("missing");
        delete(missing.id());
        var settings = new TopicSettings(ACCOUNT, "t", new TreeMap<>(fifo ? Map.of("FifoTopic", "true") : Map.of()));
        topic = cluster.create(
                name(ResourceKind.TOPIC, "t"), id -> new TopicCommand.Create(id, settings, new TreeMap<>()));
        for (Queue queue : queues.subList(0, 2)) {
            cluster.await(cluster.send(topic.tablet(), subscribe(queue)));
            cluster.await(sendDeadLetters(queue, dead));
        }
        cluster.await(send(queues.getFirst(), 40, 30_000)); // three steps of the scan
    }

    void begin(BooleanSupplier running) {
        cluster.repeat(150, running, () -> send(random.one(sources()), 1 + random.below(3), 0));
        cluster.repeat(300, running, this::publish);
        cluster.repeat(600, running, this::schedule);
        cluster.repeat(150, running, this::retryOldCall);
        cluster.repeat(700, running, this::administer);
        for (Queue queue : queues) {
            cluster.repeat(queue.equals(dead) ? 600 : 100, running, () -> consume(queue));
        }
        cluster.repeat(60, () -> true, this::deliver);
    }

    /** Sends more than a copy can carry, without waiting for replies. */
    void flood(ResourceId flooded) {
        queues.stream()
                .filter(queue -> queue.id().equals(flooded))
                .forEach(queue -> IntStream.range(0, 6)
                        .forEach(i -> cluster.tasks.after(2L * i, () -> {
                            var unused = send(queue, 3, 200_000);
                        })));
    }

    void delete(ResourceId queue) {
        checker.deleted.add(queue);
        var unused = cluster.send(TabletId.CATALOG, new CatalogCommand.Retire(queue));
    }

    private List<Queue> sources() {
        return queues.subList(0, 2);
    }

    private CompletableFuture<Reply> call(Queue queue, Command command) {
        Call call = new Call(queue, new RequestId(1, ++numbers, 0, true), command);
        calls.add(call);
        return attempt(call);
    }

    private CompletableFuture<Reply> attempt(Call call) {
        return cluster.call(address(call.queue()), call.id(), call.command());
    }

    private TabletId address(Queue queue) {
        cluster.known(queue.name())
                .map(Placed::tablet)
                .filter(tablet -> !queue.addresses().contains(tablet))
                .ifPresent(queue.addresses()::add);
        return random.one(queue.addresses());
    }

    /** Repeats a call under its id, or a send under its keys. */
    private CompletableFuture<?> retryOldCall() {
        Call old = random.one(random.percent(50) ? calls : calls.subList(Math.max(0, calls.size() - 30), calls.size()));
        boolean keyed = old.command() instanceof QueueCommand.Send send
                && (fifo
                        || send.messages().stream()
                                .allMatch(message -> message.key().isPresent()));
        return keyed && !purges && random.percent(50) ? call(old.queue(), old.command()) : attempt(old);
    }

    private CompletableFuture<?> send(Queue queue, int count, int paddingBytes) {
        boolean keyed = random.percent(50);
        return call(
                queue,
                new QueueCommand.Send(
                        queue.id(),
                        Stream.generate(() -> message(keyed, paddingBytes))
                                .limit(count)
                                .toList()));
    }

    private Outgoing message(boolean keyed, int paddingBytes) {
        Bytes body = new Bytes(RelocationRows.body(++numbers, "", paddingBytes));
        return new Outgoing(
                body,
                body.size(),
                random.millis(fifo ? 0 : 20, List.of(500L, 3_000L)),
                fifo || random.percent(30) ? "g" + random.below(8) : "",
                fifo ? "d" + numbers : "",
                false,
                random.millis(10, List.of(3_600_000L)),
                Optional.of(new IdempotencyKey("k" + numbers, OptionalLong.empty(), Bytes.EMPTY))
                        .filter(any -> keyed));
    }

    private CompletableFuture<?> schedule() {
        Queue queue = random.one(sources());
        long dueMillis = cluster.catalog().clockMillis() + random.below(4_000);
        return call(
                queue,
                new ScheduleCommand.Schedule(
                        queue.id(), "s" + numbers, message(false, 0), dueMillis, Optional.empty()));
    }

    /** Deletes what it receives, or lets the lease end, or is gone while a retry of its receive may be on its way. */
    private CompletableFuture<?> consume(Queue queue) {
        var receive = new QueueCommand.Receive(queue.id(), 1 + random.below(5), OptionalLong.of(300), false);
        CompletableFuture<Reply> replied = call(queue, receive);
        Call call = calls.getLast();
        return replied.thenAccept(reply -> {
            if (reply instanceof QueueReply.Received received && received.count() > 0 && random.percent(60)) {
                cluster.tasks.after(random.below(250), () -> {
                    if (random.percent(75)) {
                        settle(queue, received.receipts());
                    } else {
                        cluster.undo(address(queue), call.id(), receive, reply, true);
                    }
                });
            }
        });
    }

    /** At times two consumers delete the same messages, each with its own outputs. */
    private void settle(Queue queue, List<Receipt> receipts) {
        int way = random.below(10);
        List<Command> commands = switch (way) {
            case 0 -> List.of(deleteAndSend(queue, receipts), deleteAndSend(queue, receipts));
            case 1, 2, 3 -> List.of(deleteAndSend(queue, receipts));
            case 4 ->
                List.of(new QueueCommand.ChangeVisibility(
                        queue.id(),
                        QueueCommand.VisibilityChange.releasing(receipts),
                        false,
                        "",
                        false,
                        VisibilityPurpose.REJECT));
            default -> List.of(new QueueCommand.Delete(queue.id(), receipts));
        };
        for (Command command : commands) {
            var unused = call(queue, command);
        }
    }

    private Command deleteAndSend(Queue queue, List<Receipt> receipts) {
        return new QueueCommand.DeleteAndSend(
                queue.id(),
                receipts.stream()
                        .map(receipt -> Deletion.of(
                                receipt,
                                Stream.generate(() -> output(queue))
                                        .limit(1L + random.below(2))
                                        .toList()))
                        .toList(),
                false);
    }

    /** For another queue, directly or through the topic, or for a deleted one. */
    private Output output(Queue from) {
        Queue to = random.percent(10)
                ? missing
                : random.one(
                        sources().stream().filter(queue -> !queue.equals(from)).toList());
        boolean throughTopic = !to.equals(missing) && random.percent(30);
        byte[] body = RelocationRows.body(++numbers, to.name().name(), 0);
        String group = fifo ? "g0" : "";
        String id = fifo ? "d" + numbers : "";
        if (throughTopic) {
            checker.subscribers.put(numbers, to.id());
        }
        Output.Target target = throughTopic
                ? Output.Target.of(topic.resource(), topic.tablet(), name(ResourceKind.TOPIC, "t"))
                : Output.Target.of(to.id(), address(to), to.name());
        return new Output(
                target,
                Payloads.encode(body, new byte[0], List.of(), "", "", group, id),
                group,
                id,
                OptionalLong.empty(),
                OptionalLong.empty(),
                Limits.PRIORITY_DEFAULT);
    }

    private CompletableFuture<?> administer() {
        Queue queue = random.one(sources());
        if (purges && random.percent(15)) {
            Queue purged = random.one(queues);
            return call(purged, new QueueCommand.Purge(purged.id(), true));
        }
        if (random.percent(50)) {
            return sendDeadLetters(queue, random.percent(30) ? missing : dead);
        }
        Optional<QueueCommand.Destination> to = Optional.of(new QueueCommand.Destination(
                        queue.id(), address(queue), queue.name().name()))
                .filter(any -> random.percent(50));
        return call(dead, new QueueCommand.StartMove(dead.id(), to, 20, Optional.empty(), Optional.empty()));
    }

    private CompletableFuture<?> sendDeadLetters(Queue from, Queue to) {
        var redrive =
                new QueueCommand.Redrive(to.id(), address(to), 1, to.name().name());
        return call(
                from,
                new QueueCommand.Configure(
                        from.id(), new TreeMap<>(Map.of("RedrivePolicy", "{}")), Optional.of(redrive)));
    }

    /** One message for each subscriber, so that a delivery has two queues if they share a tablet. */
    CompletableFuture<?> publish() {
        int first = numbers + 1;
        List<Publication> messages = new ArrayList<>();
        for (Queue queue : sources()) {
            byte[] body = RelocationRows.body(++numbers, queue.name().name(), 0);
            String group = fifo ? "g0" : "";
            String id = fifo ? "d" + numbers : "";
            messages.add(new Publication(
                    Payloads.encode(body, new byte[0], List.of(), "", "", group, id), body.length, group, id, false));
        }
        return cluster.call(
                        topic.tablet(),
                        new RequestId(2, first, 0, true),
                        new TopicCommand.Publish(topic.resource(), messages))
                .thenAccept(reply -> IntStream.range(0, reply instanceof Reply.Rejected ? 0 : messages.size())
                        .forEach(i -> checker.published(first + i, queues.get(i).id())));
    }

    private CompletableFuture<?> deliver() {
        TopicDelivery current = delivery.filter(any -> random.percent(95)).orElseGet(this::newDelivery);
        delivery = Optional.empty();
        return current.step().thenRun(() -> delivery = Optional.of(current));
    }

    TopicDelivery newDelivery() {
        return new TopicDelivery(
                new TopicDelivery.Parts(
                        topic.tablet(),
                        cluster.tablet(topic.tablet())::ask,
                        cluster,
                        SimulatedEndpoints.fanoutsOfQueues(cluster, cluster.tasks),
                        DeliveryMeters.of(new SimpleMeterRegistry()),
                        MemoryBudget.ofHeap(),
                        Runnable::run),
                topic.resource());
    }

    private Command subscribe(Queue queue) {
        return new TopicCommand.Subscribe(
                topic.resource(),
                new Subscriber(ACCOUNT, "", "sqs", Arn.of(REGION, queue.name()), ""),
                new TreeMap<>(Map.of(
                        "RawMessageDelivery", "true",
                        "FilterPolicyScope", "MessageBody",
                        "FilterPolicy", "{\"to\":[\"" + queue.name().name() + "\"]}")));
    }

    private Queue create(String queue) {
        ResourceName name = name(ResourceKind.QUEUE, queue);
        SortedMap<String, String> attributes = new TreeMap<>(fifo ? Map.of("FifoQueue", "true") : Map.of());
        attributes.put("TraceRetentionPeriod", "60");
        if (queue.equals("dead")) {
            attributes.put("RetryPolicy", new RetryPolicy(1, 2).text());
        }
        Placed placed =
                cluster.create(name, id -> new QueueCommand.Create(id, name.name(), attributes, new TreeMap<>()));
        return new Queue(name, placed.resource(), new ArrayList<>(List.of(placed.tablet())));
    }

    private ResourceName name(ResourceKind kind, String name) {
        return new ResourceName(kind, ACCOUNT, name + (fifo ? ".fifo" : ""));
    }
}
