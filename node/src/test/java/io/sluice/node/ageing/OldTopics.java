package io.sluice.node.ageing;

import static io.sluice.node.ageing.OldState.inBatches;
import static io.sluice.node.ageing.OldState.map;

import io.sluice.node.ageing.OldState.Event;
import io.sluice.node.command.Command;
import io.sluice.node.command.Query;
import io.sluice.node.command.TabletCommand;
import io.sluice.node.command.TabletQuery;
import io.sluice.node.command.TopicCommand;
import io.sluice.node.command.TopicQuery;
import io.sluice.node.command.TopicReply;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.DeliveryBatch;
import io.sluice.node.model.DeliveryItem;
import io.sluice.node.model.DeliveryTarget;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.quota.SizePosition;
import io.sluice.node.model.topic.AccountEntry;
import io.sluice.node.model.topic.AttemptOutcome;
import io.sluice.node.model.topic.AttemptReport;
import io.sluice.node.model.topic.DeliveryAttempt;
import io.sluice.node.model.topic.DeliveryProgress;
import io.sluice.node.model.topic.Publication;
import io.sluice.node.model.topic.Subscriber;
import io.sluice.node.model.topic.TopicSettings;
import io.sluice.node.state.TableId;
import io.sluice.node.state.topic.TopicStateRow;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** What piles up in topics. */
final class OldTopics {
    private static final ResourceId TOPIC = new ResourceId(7);

    /** Large enough to be shared by deliveries. */
    private static final Bytes BODY = new Bytes(new byte[300]);

    private static final long FIRST_SUBSCRIPTION = TopicStateRow.NEW.revision();

    private static final List<Query> QUERIES = List.of(
            new TopicQuery.Describe(TOPIC),
            new TopicQuery.GetSubscription(TOPIC, FIRST_SUBSCRIPTION),
            new TopicQuery.ListSubscriptions(TOPIC, 0, 100),
            new TopicQuery.Undelivered(TOPIC, 0),
            new TopicQuery.FormerVersions(TOPIC, 0, 0, 100),
            new TopicQuery.FindSubscription(TOPIC, "sqs", "e1"),
            new TopicQuery.Archived(TOPIC, 0),
            new TopicQuery.DueDeliveries(TOPIC, FIRST_SUBSCRIPTION, List.of(), 100),
            new TopicQuery.ListAttempts(TOPIC, FIRST_SUBSCRIPTION, 0),
            new TopicQuery.ListEntries(TOPIC, "entry", "", 100),
            new TopicQuery.Statistics(100),
            new TabletQuery.Sizes(SizePosition.FIRST, Optional.empty()));

    private static final Event DELETION = Event.of("a deletion", new TabletCommand.DropResource(TOPIC));

    private OldTopics() {}

    static List<OldState> all() {
        return List.of(
                new OldState(
                        "an archive and deduplication ids",
                        (tablet, size) -> {
                            create(tablet, TOPIC, TopicSettings.FIFO, "true", TopicSettings.ARCHIVE, "7");
                            publish(tablet, TOPIC, size);
                        },
                        List.of(
                                Event.twoWeeks(TableId.JOURNAL_BATCHES, TableId.TOPIC_DEDUPLICATION),
                                Event.of("no archive", new TopicCommand.Configure(TOPIC, TopicSettings.ARCHIVE, "")),
                                DELETION),
                        QUERIES),
                keys(),
                new OldState(
                        "undelivered messages",
                        OldTopics::fillUndelivered,
                        List.of(Event.of("a round", new TopicCommand.Advance(TOPIC, Long.MAX_VALUE)), DELETION),
                        QUERIES),
                new OldState(
                        "waiting and failed deliveries",
                        OldTopics::fillDeliveries,
                        List.of(
                                new Event(
                                        "failed deliveries expire",
                                        tablet -> tablet.pass(Duration.ofDays(16)),
                                        TableId.FAILED_DELIVERIES),
                                Event.of("a redelivery", new TopicCommand.Redeliver(TOPIC, FIRST_SUBSCRIPTION, 0, 0)),
                                Event.of(
                                        "a subscription ends", new TopicCommand.Unsubscribe(TOPIC, FIRST_SUBSCRIPTION)),
                                DELETION),
                        QUERIES),
                new OldState(
                        "unconfirmed subscriptions and entries of an account",
                        OldTopics::fillUnconfirmed,
                        List.of(
                                Event.twoWeeks(),
                                Event.of(
                                        "the entries are deleted",
                                        new TopicCommand.ChangeEntries(TOPIC, List.of(), List.of(), List.of("entry")),
                                        TableId.ACCOUNT_ENTRIES),
                                DELETION),
                        QUERIES),
                new OldState(
                        "many topics",
                        (tablet, size) -> {
                            for (int number = 0; number < size / 10; number++) {
                                create(tablet, new ResourceId(100L + number), TopicSettings.ARCHIVE, "7");
                                publish(tablet, new ResourceId(100L + number), 1);
                                tablet.apply(new TopicCommand.Advance(
                                        new ResourceId(100L + number),
                                        0,
                                        Optional.of(new DeliveryProgress(1, List.of(1L)))));
                            }
                        },
                        List.of(Event.twoWeeks(TableId.JOURNAL_BATCHES)),
                        QUERIES));
    }

    private static OldState keys() {
        TableId[] tables = {TableId.SEND_KEYS, TableId.SEND_KEYS_DUE};
        return new OldState(
                "idempotency keys of a topic",
                (tablet, size) -> {
                    create(tablet, TOPIC);
                    inBatches(
                            size,
                            OldTopics::withKey,
                            messages -> tablet.apply(new TopicCommand.Publish(TOPIC, messages)));
                },
                List.of(Event.twoWeeks(tables), Event.of("a deletion", new TabletCommand.DropResource(TOPIC), tables)),
                QUERIES);
    }

    private static Publication withKey(int number) {
        var key = new Publication.Key("key" + number, OptionalLong.empty(), BODY);
        return new Publication(BODY, BODY.size(), "", "", false, Optional.of(key));
    }

    /** The subscription changes meanwhile, so its former versions pile up too. */
    private static void fillUndelivered(AgeingTablet tablet, int size) {
        create(tablet, TOPIC);
        tablet.apply(subscribe(Subscriber.QUEUE, 0));
        for (int published = 0; published < size; published += 10) {
            publish(tablet, TOPIC, 10);
            tablet.apply(new TopicCommand.ConfigureSubscription(TOPIC, FIRST_SUBSCRIPTION, "Any", "v" + published));
        }
    }

    /** All deliveries to one endpoint have failed, and those to another still wait. */
    private static void fillDeliveries(AgeingTablet tablet, int size) {
        create(tablet, TOPIC);
        tablet.apply(subscribe("sms", 0));
        long second = ((TopicReply.Subscribed) tablet.apply(subscribe("sms", 1)))
                .subscription()
                .id();
        inBatches(size, number -> new DeliveryItem(number + 1L, BODY, ""), items -> {
            List<Integer> all = IntStream.range(0, items.size()).boxed().toList();
            List<DeliveryTarget> targets = LongStream.of(FIRST_SUBSCRIPTION, second)
                    .mapToObj(subscription -> new DeliveryTarget(TOPIC, subscription, Bytes.EMPTY, false, all))
                    .toList();
            tablet.apply(new TopicCommand.Enqueue(TOPIC, 0, new DeliveryBatch(TOPIC, items, targets)));
        });
        var failure = new DeliveryAttempt("id", 1, tablet.nowMillis(), 1, AttemptOutcome.FAILED, 500, "");
        inBatches(
                size,
                number -> new AttemptReport(FIRST_SUBSCRIPTION, number + 1L, tablet.nowMillis(), 0, failure),
                reports -> tablet.apply(new TopicCommand.ReportAttempts(TOPIC, reports)));
    }

    private static void fillUnconfirmed(AgeingTablet tablet, int size) {
        create(tablet, TOPIC);
        inBatches(size / 10, number -> subscribe("https", number), tablet::applyTogether);
        inBatches(
                size,
                number -> new AccountEntry("entry" + number, map("name", "value")),
                entries -> tablet.apply(new TopicCommand.ChangeEntries(TOPIC, List.of(), entries, List.of())));
    }

    private static void create(AgeingTablet tablet, ResourceId topic, String... attributes) {
        tablet.apply(new TopicCommand.Create(topic, new TopicSettings("account", "t", map(attributes)), map()));
    }

    private static Command subscribe(String protocol, int number) {
        return new TopicCommand.Subscribe(TOPIC, new Subscriber("account", "", protocol, "e" + number, ""), map());
    }

    private static void publish(AgeingTablet tablet, ResourceId topic, int count) {
        inBatches(
                count,
                number -> new Publication(BODY, BODY.size(), "g", "id" + number, false),
                messages -> tablet.apply(new TopicCommand.Publish(topic, messages)));
    }
}
