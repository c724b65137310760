package io.sluice.node.ageing;

import static io.sluice.node.ageing.OldState.inBatches;
import static io.sluice.node.ageing.OldState.map;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.node.ageing.OldState.Event;
import io.sluice.node.command.Command;
import io.sluice.node.command.Query;
import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.QueueQuery;
import io.sluice.node.command.QueueReply;
import io.sluice.node.command.ScheduleCommand;
import io.sluice.node.command.TabletCommand;
import io.sluice.node.command.TabletQuery;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.Limits;
import io.sluice.node.model.Output;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.queue.Deletion;
import io.sluice.node.model.queue.DeliveryLimits;
import io.sluice.node.model.queue.GroupChange;
import io.sluice.node.model.queue.GroupState;
import io.sluice.node.model.queue.IdempotencyKey;
import io.sluice.node.model.queue.Outgoing;
import io.sluice.node.model.queue.Rate;
import io.sluice.node.model.queue.RetryPolicy;
import io.sluice.node.model.queue.browse.BrowseCursor;
import io.sluice.node.model.queue.browse.BrowseEntry;
import io.sluice.node.model.queue.browse.BrowseFilter;
import io.sluice.node.model.quota.SizePosition;
import io.sluice.node.state.TableId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.function.IntFunction;
import java.util.function.ObjIntConsumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** What piles up in queues. */
final class OldQueues {
    static final ResourceId QUEUE = new ResourceId(7);
    static final ResourceId OTHER = new ResourceId(8);
    static final Bytes BODY = new Bytes(new byte[20]);
    static final Duration SECOND = Duration.ofSeconds(1);

    private static final ResourceId REMOTE = new ResourceId(9);
    private static final long HOUR_MILLIS = 3_600_000;
    private static final String[] FIFO = {"FifoQueue", "true"};

    private static final List<Query> QUERIES = List.of(
            new QueueQuery.DescribeQueue(QUEUE),
            new QueueQuery.Peek(QUEUE),
            new QueueQuery.DescribeDelivery(QUEUE),
            new QueueQuery.ListGroups(QUEUE, Optional.empty(), 0, Limits.GROUPS_PAGE_MAX),
            new QueueQuery.ListGroups(QUEUE, Optional.of(GroupState.PARKED), 0, Limits.GROUPS_PAGE_MAX),
            new QueueQuery.ListSchedules(QUEUE, 0, 0, Limits.PAGE_MAX),
            new QueueQuery.DueSchedules(QUEUE, 0, 0),
            new QueueQuery.Trace(QUEUE, QUEUE, 1),
            new QueueQuery.CountMessages(0, 100),
            new TabletQuery.Sizes(SizePosition.FIRST, Optional.empty()),
            new TabletQuery.Outbox(AgeingTablet.ELSEWHERE, Limits.OUTBOX_BATCH_MAX, Limits.OUTBOX_BATCH_BYTES_MAX));

    static final Event RELOCATION = new Event("a relocation", tablet -> Relocator.relocateAway(tablet, QUEUE));

    private static final List<Event> EVENTS = List.of(
            new Event(
                    "two weeks pass, and callers come first",
                    OldQueues::callAfterTwoWeeks,
                    TableId.QUEUE_MESSAGES,
                    TableId.QUEUE_SIZES,
                    TableId.QUEUE_SPANS,
                    TableId.SCHEDULES,
                    TableId.SEND_KEYS),
            new Event("leases, delays and lifetimes end, and the limits become stricter", tablet -> {
                tablet.pass(Duration.ofHours(2));
                limitGroups(tablet, new Rate(1, Limits.RATE_SECONDS_MAX));
                tablet.apply(receive(QUEUE, 1));
            }),
            new Event("a shorter retention", tablet -> {
                tablet.pass(Duration.ofMinutes(2));
                tablet.apply(new QueueCommand.Configure(QUEUE, map("MessageRetentionPeriod", "60")));
            }),
            new Event("a move", tablet -> {
                tablet.pass(Duration.ofHours(2));
                var to = new QueueCommand.Destination(REMOTE, AgeingTablet.ELSEWHERE, "remote");
                tablet.apply(new QueueCommand.StartMove(QUEUE, Optional.of(to), 0, Optional.empty(), Optional.empty()));
                tablet.pass(SECOND);
            }),
            new Event("a deletion by expression", OldQueues::deleteTheNewest),
            RELOCATION,
            Event.of("a purge", new QueueCommand.Purge(QUEUE, false), TableId.QUEUE_MESSAGES, TableId.QUEUE_SIZES),
            Event.of("a deletion", new TabletCommand.DropResource(QUEUE), TableId.QUEUE_MESSAGES, TableId.QUEUE_SIZES));

    static final OldState SLOW_BACKLOG = state("a slow backlog", (tablet, size) -> {
        create(tablet, QUEUE);
        for (int second = 0; second < size; second++) {
            tablet.apply(new QueueCommand.Send(QUEUE, List.of(message(0, ""))));
            tablet.pass(SECOND);
        }
    });

    private OldQueues() {}

    static List<OldState> all() {
        return Stream.of(standardQueues(), fifoQueues(), manyQueues())
                .flatMap(List::stream)
                .toList();
    }

    private static List<OldState> standardQueues() {
        return List.of(
                SLOW_BACKLOG,
                state("a fast backlog", (tablet, size) -> {
                    create(tablet, QUEUE);
                    for (int sent = 0; sent < 4 * size; sent += 300) {
                        send(tablet, QUEUE, 300, number -> message(number, ""));
                        tablet.pass(SECOND);
                    }
                }),
                state("messages in flight", (tablet, size) -> {
                    create(tablet, QUEUE);
                    send(tablet, QUEUE, size, number -> message(number, ""));
                    receiveAll(tablet, QUEUE, size, HOUR_MILLIS);
                }),
                state("delayed messages with lifetimes and idempotency keys", (tablet, size) -> {
                    create(tablet, QUEUE, "DelaySeconds", "900");
                    send(tablet, QUEUE, size, number -> shortLived(number, ""));
                }),
                state("messages without attempts left", (tablet, size) -> {
                    createWithDeadLetters(tablet, QUEUE, REMOTE);
                    send(tablet, QUEUE, size, number -> message(number, ""));
                    receiveAll(tablet, QUEUE, size, HOUR_MILLIS);
                }),
                state("failed messages under a retry policy", (tablet, size) -> {
                    create(tablet, QUEUE, "RetryPolicy", new RetryPolicy(900, 43_200).text());
                    send(tablet, QUEUE, size, number -> message(number, ""));
                    receiveAll(tablet, QUEUE, size, HOUR_MILLIS);
                }),
                state("outputs for a tablet that is down", OldQueues::fillOutputs),
                state("traced dead letters", OldQueues::fillDeadLetters),
                state("tenants", (tablet, size) -> {
                    create(tablet, QUEUE);
                    fillGroups(tablet, size);
                }),
                state("schedules", (tablet, size) -> {
                    create(tablet, QUEUE);
                    inBatches(size, number -> schedule(tablet, QUEUE, number, BODY), tablet::applyTogether);
                }));
    }

    private static List<OldState> fifoQueues() {
        return List.of(
                state("message groups", (tablet, size) -> {
                    create(tablet, QUEUE, FIFO);
                    fillGroups(tablet, size);
                }),
                state("message groups that only remember their rate", (tablet, size) -> {
                    create(tablet, QUEUE, FIFO);
                    useUpRates(tablet, size);
                }),
                state("message groups that are ready until their rate is lowered", (tablet, size) -> {
                    create(tablet, QUEUE, FIFO);
                    useUpRates(tablet, size);
                    send(tablet, QUEUE, size, number -> message(size + number, "g" + number));
                }),
                state("delayed FIFO messages with lifetimes", (tablet, size) -> {
                    create(tablet, QUEUE, "FifoQueue", "true", "DelaySeconds", "900");
                    send(tablet, QUEUE, size, number -> shortLived(number, "g" + number % 10));
                }));
    }

    private static List<OldState> manyQueues() {
        return List.of(
                new OldState(
                        "unused queues",
                        (tablet, size) -> inBatches(
                                size,
                                number -> new QueueCommand.Create(new ResourceId(100L + number), "q", map(), map()),
                                tablet::applyTogether),
                        List.of(Event.twoWeeks()),
                        QUERIES),
                new OldState(
                        "many queues",
                        OldQueues::fillManyQueues,
                        List.of(Event.twoWeeks(TableId.SCHEDULES, TableId.QUEUE_RUNNING_MOVES)),
                        QUERIES),
                new OldState(
                        "queues that have left, and routes of dead letters",
                        OldQueues::fillRoutes,
                        List.of(RELOCATION),
                        QUERIES));
    }

    private static OldState state(String name, ObjIntConsumer<AgeingTablet> fill) {
        return new OldState(name, fill, EVENTS, QUERIES);
    }

    private static void callAfterTwoWeeks(AgeingTablet tablet) {
        tablet.pass(AgeingTablet.TWO_WEEKS);
        QUERIES.forEach(tablet::ask);
        for (int receives = 0; receives < 3; receives++) {
            assertThat(((QueueReply.Received) tablet.apply(receive(QUEUE, 10))).messages())
                    .as("expired messages that were received")
                    .isEmpty();
        }
        send(tablet, QUEUE, 1, number -> message(-1, "late"));
        // What this send and the overdue schedules add expires too.
        tablet.runDuties(AgeingTablet.STEPS_MAX);
        tablet.pass(AgeingTablet.TWO_WEEKS);
    }

    /** Some message groups are parked, most wait for their rate with a message in flight, and the others are ready. */
    private static void fillGroups(AgeingTablet tablet, int size) {
        limitGroups(tablet, new Rate(1, 3_600));
        send(tablet, QUEUE, 2 * size, number -> message(number, "g" + number / 2));
        inBatches(
                size / 6,
                number -> new QueueCommand.ChangeGroups(QUEUE, new GroupChange.Park("g" + number)),
                tablet::applyTogether);
        receiveAll(tablet, QUEUE, size * 2 / 3, HOUR_MILLIS);
    }

    /** Each group uses a tenth of its burst, and is empty afterwards. */
    private static void useUpRates(AgeingTablet tablet, int groups) {
        limitGroups(tablet, new Rate(10, Limits.RATE_SECONDS_MAX));
        send(tablet, QUEUE, groups, number -> message(number, "g" + number));
        for (int received = 0; received < groups; received += 100) {
            var leased = (QueueReply.Received) tablet.apply(receive(QUEUE, 100));
            tablet.apply(new QueueCommand.Delete(QUEUE, leased.receipts()));
        }
    }

    private static void fillOutputs(AgeingTablet tablet, int size) {
        create(tablet, QUEUE);
        send(tablet, QUEUE, 4 * size, number -> message(number, ""));
        var target = new Output.Target(REMOTE, AgeingTablet.ELSEWHERE, ResourceKind.QUEUE, "account", "remote");
        var output =
                new Output(target, BODY, "", "", OptionalLong.empty(), OptionalLong.empty(), Limits.PRIORITY_DEFAULT);
        for (int deleted = 0; deleted < size / 2; deleted += 50) {
            var leased = (QueueReply.Received) tablet.apply(receive(QUEUE, 50));
            tablet.apply(new QueueCommand.DeleteAndSend(
                    QUEUE,
                    leased.receipts().stream()
                            .map(receipt -> Deletion.of(receipt, List.of(output)))
                            .toList(),
                    false));
        }
    }

    /** The newest message is as far as can be from those that were received. */
    private static void deleteTheNewest(AgeingTablet tablet) {
        var all = new QueueQuery.Browse(
                QUEUE, BrowseFilter.ALL, BrowseCursor.START, OptionalLong.of(1), 1, 1 << 20, 1_000);
        var newest = (QueueReply.Browsed) tablet.ask(all);
        tablet.apply(new QueueCommand.StartMove(
                QUEUE, Optional.empty(), 0, Optional.of(BrowseFilter.ALL), Optional.empty(), true, Optional.empty()));
        tablet.pass(SECOND);
        List<Long> sequences =
                newest.messages().stream().map(BrowseEntry::sequence).toList();
        var step = new QueueCommand.MoveSelected(QUEUE, 1, BrowseCursor.START, sequences, newest.next(), false, 1);
        for (int steps = 0; tablet.apply(step) instanceof QueueReply.NotReached; steps++) {
            assertThat(steps).isLessThan(AgeingTablet.STEPS_MAX);
        }
    }

    private static void fillDeadLetters(AgeingTablet tablet, int size) {
        create(tablet, QUEUE, "TraceRetentionPeriod", "1209600");
        createWithDeadLetters(tablet, OTHER, QUEUE);
        send(tablet, OTHER, size, number -> message(number, ""));
        receiveAll(tablet, OTHER, size, 1);
        tablet.pass(SECOND);
        receiveAll(tablet, OTHER, size, 1);
    }

    private static void fillManyQueues(AgeingTablet tablet, int size) {
        for (int number = 0; number < size / 10; number++) {
            ResourceId queue = new ResourceId(100L + number);
            if (number % 3 == 0) {
                create(tablet, queue, FIFO);
            } else {
                createWithDeadLetters(tablet, queue, REMOTE);
            }
            tablet.applyTogether(List.of(
                    new QueueCommand.Configure(queue, map("TraceRetentionPeriod", "60")),
                    new QueueCommand.Send(queue, List.of(message(0, "g"))),
                    schedule(tablet, queue, 1, BODY),
                    new QueueCommand.StartMove(queue, Optional.empty(), 0, Optional.empty(), Optional.empty())));
        }
    }

    private static void fillRoutes(AgeingTablet tablet, int size) {
        List<ResourceId> queues =
                LongStream.range(100, 100 + size / 10).mapToObj(ResourceId::new).toList();
        create(tablet, QUEUE);
        try (AgeingTablet target = tablet.neighbour()) {
            for (ResourceId queue : queues.subList(0, queues.size() / 2)) {
                create(tablet, queue);
                new Relocator(tablet, target, queue, queue.value()).finish();
            }
        }
        for (ResourceId queue : queues.subList(queues.size() / 2, queues.size())) {
            createWithDeadLetters(tablet, queue, REMOTE);
            send(tablet, queue, 1, number -> message(number, ""));
            receiveAll(tablet, queue, 1, 0);
            receiveAll(tablet, queue, 1, 0);
        }
    }

    static void create(AgeingTablet tablet, ResourceId queue, String... attributes) {
        create(tablet, queue, map(attributes), Optional.empty());
    }

    static void createWithDeadLetters(AgeingTablet tablet, ResourceId queue, ResourceId target) {
        var redrive = new QueueCommand.Redrive(target, AgeingTablet.ELSEWHERE, 1, "dead");
        create(tablet, queue, map("RedrivePolicy", "{}"), Optional.of(redrive));
    }

    private static void create(
            AgeingTablet tablet,
            ResourceId queue,
            SortedMap<String, String> attributes,
            Optional<QueueCommand.Redrive> redrive) {
        attributes.put("MessageRetentionPeriod", "1209600");
        tablet.apply(new QueueCommand.Create(queue, "q" + queue.value(), attributes, map(), redrive));
    }

    private static void limitGroups(AgeingTablet tablet, Rate rate) {
        var limits = new DeliveryLimits(Optional.empty(), 0, Optional.of(rate), 0);
        tablet.apply(new QueueCommand.SetDelivery(QUEUE, Optional.empty(), Optional.of(limits)));
    }

    static void send(AgeingTablet tablet, ResourceId queue, int count, IntFunction<Outgoing> message) {
        inBatches(count, message, batch -> tablet.apply(new QueueCommand.Send(queue, batch)));
    }

    static void receiveAll(AgeingTablet tablet, ResourceId queue, int count, long visibilityMillis) {
        for (int received = 0; received < count; received += 100) {
            tablet.apply(new QueueCommand.Receive(queue, 100, OptionalLong.of(visibilityMillis), false));
        }
    }

    static Command receive(ResourceId queue, int messagesMax) {
        return new QueueCommand.Receive(queue, messagesMax, OptionalLong.empty(), false);
    }

    static Command schedule(AgeingTablet tablet, ResourceId queue, int number, Bytes body) {
        Outgoing message = new Outgoing(body, body.size(), OptionalLong.empty(), "g", "", false);
        return new ScheduleCommand.Schedule(
                queue, "s" + number, message, tablet.nowMillis() + HOUR_MILLIS + number, Optional.empty());
    }

    static Outgoing message(int number, String group) {
        return new Outgoing(BODY, BODY.size(), OptionalLong.empty(), group, "id" + number, false);
    }

    private static Outgoing shortLived(int number, String group) {
        return new Outgoing(
                BODY,
                BODY.size(),
                OptionalLong.empty(),
                group,
                "id" + number,
                false,
                OptionalLong.of(HOUR_MILLIS),
                Optional.of(new IdempotencyKey("key" + number, OptionalLong.empty(), BODY)));
    }
}
