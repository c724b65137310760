package io.sluice.node.machine.assembly;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.node.api.message.MessageIds;
import io.sluice.node.command.CatalogCommand;
import io.sluice.node.command.CatalogQuery;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.command.Command;
import io.sluice.node.command.ConsumerCommand;
import io.sluice.node.command.ConsumerQuery;
import io.sluice.node.command.ConsumerReply;
import io.sluice.node.command.Entry;
import io.sluice.node.command.OutboxMessage;
import io.sluice.node.command.Query;
import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.Reply;
import io.sluice.node.command.StreamCommand;
import io.sluice.node.command.TabletCommand;
import io.sluice.node.command.TopicCommand;
import io.sluice.node.fixture.MemoryStore;
import io.sluice.node.machine.Machine;
import io.sluice.node.machine.part.Journal;
import io.sluice.node.machine.part.Outbox;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.DeliveryBatch;
import io.sluice.node.model.DeliveryItem;
import io.sluice.node.model.DeliveryTarget;
import io.sluice.node.model.Downtimes;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.RequestId;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.catalog.ClusterMember;
import io.sluice.node.model.catalog.Membership;
import io.sluice.node.model.catalog.NodeAddress;
import io.sluice.node.model.queue.MessageOrigin;
import io.sluice.node.model.queue.MessageSnapshot;
import io.sluice.node.model.queue.Outgoing;
import io.sluice.node.model.stream.BatchPlan;
import io.sluice.node.model.stream.Pipe;
import io.sluice.node.model.stream.PipeHandler;
import io.sluice.node.model.stream.PipeLink;
import io.sluice.node.model.stream.PipeRoute;
import io.sluice.node.model.stream.PipeTarget;
import io.sluice.node.model.stream.ShardLease;
import io.sluice.node.model.stream.ShardPosition;
import io.sluice.node.model.topic.DeliveryProgress;
import io.sluice.node.model.topic.TopicSettings;
import io.sluice.node.state.Keys;
import io.sluice.node.state.Table;
import io.sluice.node.state.Tx;
import io.sluice.node.state.View;
import io.sluice.node.state.catalog.CatalogTables;
import io.sluice.node.state.queue.MessageRow;
import io.sluice.node.state.queue.QueueTables;
import io.sluice.node.state.stream.StreamTables;
import io.sluice.node.state.tablet.TabletTables;
import io.sluice.node.state.topic.TopicTables;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A topic and a sending outbox on tablet 1, and their queue on tablet 2, cut at different moments. */
final class TabletCutsTest {
    private static final NodeId NODE = new NodeId("n1");
    private static final TabletId SENDER = new TabletId(1);
    private static final TabletId RECEIVER = new TabletId(2);
    private static final ResourceId TOPIC = new ResourceId(1);
    private static final ResourceId QUEUE = new ResourceId(2);

    private final Rows catalog = new Rows();
    private final Rows sender = new Rows();
    private final Rows receiver = new Rows();
    private final TabletCuts cuts = new TabletCuts(List.of(catalog, sender, receiver));

    @BeforeEach
    void create() {
        catalog.apply(new CatalogCommand.Form("old", "00", List.of(NODE), 2));
        List.of(SENDER, RECEIVER).forEach(tablet -> catalog.apply(new CatalogCommand.ConfirmReplica(tablet, NODE)));
        name(ResourceKind.TOPIC, TOPIC);
        name(ResourceKind.QUEUE, QUEUE);
        sender.apply(new TopicCommand.Create(TOPIC, new TopicSettings("0", "t", new TreeMap<>()), new TreeMap<>()));
        createQueue(QUEUE);
    }

    @Test
    void whatTheSenderHasForgottenIsTakenFromAfterTheCut() {
        sender.write(tx -> {
            new Journal(tx, TOPIC, 0).skip(tx);
            Outbox.add(tx, RECEIVER, moved());
            Outbox.settle(tx, RECEIVER, 2);
        });
        for (long number = 1; number <= 2; number++) {
            cuts.completeDelivery(RECEIVER, deliver(number, 0));
            cuts.completeDelivery(RECEIVER, new TabletCommand.Accept(SENDER, number, List.of(moved())));
        }
        cuts.completeDelivery(RECEIVER, deliver(1, DeliveryTarget.replayCursor(1, false)));
        assertThat(messages())
                .as("the first of each, and neither the second nor a later replay")
                .isEqualTo(2);
    }

    /** Applied alone, an output would take the number of an earlier publish, which subscribers know already. */
    @Test
    void theLogIsReplayedWholeUpToTheLastMessageThatItsSenderHasForgotten() {
        sender.write(tx -> {
            Outbox.add(tx, RECEIVER, moved());
            Outbox.settle(tx, RECEIVER, 2);
        });
        Command forgotten = new TabletCommand.Accept(SENDER, 1, List.of(moved()));
        LaterCut later = new LaterCut(cuts, RECEIVER);

        later.read(7, new TabletCommand.NoOp());
        later.read(8, forgotten);
        later.read(9, forgotten);
        later.read(10, new TabletCommand.Accept(SENDER, 2, List.of(moved())));

        assertThat(later.index())
                .as("neither its repetition nor a later message")
                .hasValue(8);
    }

    @Test
    void aQueueThatIsFullAtTheCutStillTakesWhatItsSenderHasForgotten() {
        receiver.apply(new QueueCommand.Configure(QUEUE, new TreeMap<>(Map.of("MaximumMessages", "1"))));
        for (long number = 1; number <= 2; number++) {
            sender.write(tx -> new Journal(tx, TOPIC, 0).skip(tx));
            DeliveryBatch batch = ((TabletCommand.Deliver) deliver(number, 0)).batch();
            cuts.completeDelivery(RECEIVER, new TabletCommand.Deliver(batch.limitedFor(queue -> true)));
        }

        assertThat(messages()).isEqualTo(2);
    }

    @Test
    void aTopicBeginsAtTheFrontOfItsJournalBecauseReceiversMayBeBehind() {
        sender.apply(new TopicCommand.Advance(TOPIC, 0, Optional.of(new DeliveryProgress(5, List.of(1L)))));
        assertThat(sender.row(TopicTables.PROGRESS, TOPIC)).isPresent();

        refound();

        assertThat(sender.row(TopicTables.PROGRESS, TOPIC)).isEmpty();
    }

    @Test
    void aReceiverThatIsAheadTakesTheSendersNextMessages() {
        List<Command> first = List.of(deliver(1, 0), new TabletCommand.Accept(SENDER, 1, List.of(moved())));
        first.forEach(receiver::apply);
        refound();
        first.forEach(receiver::apply);
        assertThat(messages()).isEqualTo(4);
    }

    @Test
    void namesWithoutRowsAndRowsWithoutNamesGo() {
        ResourceId unnamed = new ResourceId(3);
        createQueue(unnamed);
        sender.apply(new TabletCommand.DropResource(TOPIC));
        refound();
        assertThat(receiver.row(QueueTables.SETTINGS, unnamed)).isEmpty();
        assertThat(catalog.row(CatalogTables.RETIRED, TOPIC)).isPresent();
        assertThat(catalog.row(CatalogTables.RETIRED, QUEUE)).isEmpty();
    }

    @Test
    void aStreamWhoseShardsAreMissingIsSetUpAgain() {
        ResourceId stream = createStream();
        refound();
        assertThat(catalog.row(StreamTables.DEFINITIONS, stream)
                        .orElseThrow()
                        .revision()
                        .confirmed())
                .isFalse();
    }

    @Test
    void aPipeLosesNothingAndIsNotAheadOfItsShard() {
        ResourceId stream = createStream();
        long group = catalog.row(StreamTables.DEFINITIONS, stream).orElseThrow().version();
        catalog.apply(new ConsumerCommand.CreatePipe(toAQueue(stream), List.of(new ShardPosition(1, 2))));
        long cursor = new Pipe.Cursor(group, 1).number();

        cuts.completeDelivery(RECEIVER, deliver(stream, 1, cursor));
        cuts.completeDelivery(RECEIVER, deliver(stream, 2, cursor));
        assertThat(messages()).as("only what is before the checkpoint").isEqualTo(1);

        refound();
        receiver.apply(deliver(stream, 1, cursor));
        assertThat(messages()).as("the empty shard gives that number again").isEqualTo(2);
        assertThat(catalog.read(view -> view.get(StreamTables.LEASES, new Keys.InLine(stream, group, 1)))
                        .orElseThrow()
                        .next())
                .isZero();
    }

    @Test
    void aPipeThatWasResetLosesNothingEither() {
        ResourceId stream = createStream();
        catalog.apply(new ConsumerCommand.CreatePipe(toAQueue(stream), List.of()));
        long cursorId =
                catalog.row(StreamTables.DEFINITIONS, stream).orElseThrow().version();
        catalog.apply(new ConsumerCommand.Reset(stream, "pipe:p", List.of(new ShardPosition(1, 2))));
        long cursor = new Pipe.Cursor(cursorId, 1).number();

        cuts.completeDelivery(RECEIVER, deliver(stream, 1, cursor));
        cuts.completeDelivery(RECEIVER, deliver(stream, 2, cursor));

        assertThat(messages()).as("only what is before the checkpoint").isEqualTo(1);
    }

    @Test
    void handlersArePausedAndPipesToQueuesAreNot() {
        ResourceId stream = createStream();
        catalog.apply(new ConsumerCommand.CreatePipe(toAQueue(stream), List.of()));
        catalog.apply(new ConsumerCommand.CreatePipe(handlerOfTheQueue(), List.of()));

        refound();

        assertThat(pipes())
                .extracting(pipe -> pipe.name() + " " + pipe.paused())
                .containsExactly("h true", "p false");
    }

    @Test
    void aLinkIsPaused() {
        var pipe = Pipe.of("0", "l", new PipeRoute.FromQueue(QUEUE, "q", new PipeLink("aws", "q", true, 0)));
        catalog.apply(new ConsumerCommand.CreatePipe(pipe, List.of()));

        refound();

        assertThat(pipes()).extracting(Pipe::paused).containsExactly(true);
    }

    @Test
    void aDeliveryIsPausedAndForgetsAPlanBeyondItsShard() {
        ResourceId stream = createStream();
        long group = catalog.row(StreamTables.DEFINITIONS, stream).orElseThrow().version();
        Pipe pipe = Pipe.of(new ResourceName(ResourceKind.DELIVERY_STREAM, "0", "d"), "d", stream, "s");
        catalog.apply(new ConsumerCommand.CreateResource(pipe, List.of(), Bytes.EMPTY, new TreeMap<>(), 0));
        Keys.InLine key = new Keys.InLine(stream, group, 1);
        catalog.write(tx -> tx.put(
                StreamTables.LEASES,
                key,
                ShardLease.unread(1).withPlan(Optional.of(new BatchPlan(1, 9, 0, 0, 1, "id", 0)))));

        refound();

        assertThat(pipes()).extracting(Pipe::paused).containsExactly(true);
        assertThat(catalog.<Optional<ShardLease>>read(view -> view.get(StreamTables.LEASES, key)))
                .contains(ShardLease.unread(1));
    }

    @Test
    void theHandlerOfAQueueWhoseRowsAreGoneIsDeletedWithIt() {
        catalog.apply(new ConsumerCommand.CreatePipe(handlerOfTheQueue(), List.of()));
        receiver.apply(new TabletCommand.DropResource(QUEUE));
        assertThat(pipes()).hasSize(1);

        refound();

        assertThat(pipes()).isEmpty();
    }

    private static Pipe toAQueue(ResourceId stream) {
        return Pipe.of("0", "p", new PipeRoute.FromStream(stream, "s", new PipeTarget.Queue("q", "")));
    }

    private static Pipe handlerOfTheQueue() {
        var handler = new PipeHandler(List.of("http://handler"), "", "", 0, 0, 0, 0, 0, "");
        return Pipe.of("0", "h", new PipeRoute.FromQueue(QUEUE, "q", new PipeTarget.Handler(handler, "", "")));
    }

    private List<Pipe> pipes() {
        return ((ConsumerReply.Pipes)
                        catalog.read(view -> catalog.machine.query(view, new ConsumerQuery.ListPipes(), 1)))
                .pipes();
    }

    @Test
    void restoredMessagesKeepTheirIdsAndNewOnesGetOthers() {
        MessageIds ids = new MessageIds(resource -> (CatalogReply.IdMasks)
                catalog.read(view -> catalog.machine.query(view, new CatalogQuery.GetIdMasks(resource), 1)));
        receiver.apply(new QueueCommand.Send(
                QUEUE,
                List.of(
                        new Outgoing(Bytes.EMPTY, 1, OptionalLong.empty()),
                        new Outgoing(Bytes.EMPTY, 1, OptionalLong.of(1_000)))));
        List<Long> sequences = List.of(1L, QueueTables.DELAYED_SPACE + 1, 2L, QueueTables.DELAYED_SPACE + 2);
        List<String> before =
                sequences.stream().map(sequence -> ids.of(QUEUE, sequence)).toList();
        String published = ids.of(TOPIC, 100);

        refound();

        List<String> after =
                sequences.stream().map(sequence -> ids.of(QUEUE, sequence)).toList();
        assertThat(before).doesNotContain(MessageIds.UNMASKED.of(QUEUE, 1));
        assertThat(after).startsWith(before.get(0), before.get(1)).doesNotContain(before.get(2), before.get(3));
        assertThat(after)
                .map(id -> ids.read(id).orElseThrow())
                .isEqualTo(sequences.stream()
                        .map(sequence -> new MessageIds.Origin(QUEUE, sequence))
                        .toList());
        assertThat(ids.read(before.get(2))).as("an id from after the backup").isEmpty();
        assertThat(ids.of(TOPIC, 100)).isNotEqualTo(published);
    }

    @Test
    void sequenceNumbersOfQueuesAndTopicsJumpAtEachRestore() {
        MessageIds ids =
                new MessageIds(resource -> (CatalogReply.IdMasks) catalog.query(new CatalogQuery.GetIdMasks(resource)));
        receiver.apply(new QueueCommand.Send(QUEUE, List.of(new Outgoing(Bytes.EMPTY, 1, OptionalLong.empty()))));
        sender.write(tx -> new Journal(tx, TOPIC, 0).skip(tx));
        String saved = ids.sequenceNumber(QUEUE, 1);
        String highest = ids.sequenceNumber(QUEUE, 1_000_000_000);

        for (long nowMillis : List.of(1_800_000_000_000L, 1_800_000_010_000L)) {
            cuts.begin(1, nowMillis);

            for (ResourceId resource : List.of(QUEUE, TOPIC)) {
                assertThat(ids.sequenceNumber(resource, 1)).isEqualTo(saved);
                assertThat(ids.sequenceNumber(resource, 2))
                        .isGreaterThan(highest)
                        .hasSize(20);
            }
            highest = ids.sequenceNumber(QUEUE, 1_000_000_000);
        }
    }

    @Test
    void everyTabletLearnsEachDowntime() {
        cuts.begin(10, 100);
        cuts.begin(200, 150);

        assertThat(List.of(catalog, sender, receiver))
                .extracting(tablet -> tablet.read(TabletTables::downtimes))
                .containsOnly(Downtimes.NONE.and(10, 100).and(200, 200));
    }

    @Test
    void topicsWaitUntilThePauseIsEnded() {
        assertThat(origin().paused()).isFalse();
        refound();
        assertThat(origin().paused()).isTrue();
        catalog.apply(new CatalogCommand.EndRestorePause());
        assertThat(origin().paused()).isFalse();
    }

    @Test
    void aPipeThatAUserHasPausedIsNotTakenForOneThatTheRestoreHas() {
        catalog.apply(new ConsumerCommand.CreatePipe(handlerOfTheQueue().withState(true, "broken"), List.of()));

        refound();

        assertThat(pipes()).extracting(Pipe::lastError).containsExactly("broken");
    }

    @Test
    void anItemWhoseDateFellIntoTheDowntimeKeepsTheTimeThatWasLeft() {
        Downtimes downtimes = Downtimes.NONE.and(10, 100).and(102, 200);

        assertThat(Stream.of(10L, 11L, 15L, 201L).map(downtimes::postponed)).containsExactly(10L, 101L, 203L, 201L);
    }

    private CatalogReply.Origin origin() {
        return (CatalogReply.Origin) catalog.query(new CatalogQuery.GetOrigin());
    }

    private ResourceId createStream() {
        ResourceId stream = new ResourceId(3);
        List.of(
                        new CatalogCommand.Reserve(new ResourceName(ResourceKind.STREAM, "0", "s")),
                        new StreamCommand.Define(stream, 2, new TreeMap<>(), new TreeMap<>()),
                        new CatalogCommand.Activate(stream),
                        new StreamCommand.Confirm(stream, 1))
                .forEach(catalog::apply);
        return stream;
    }

    private void refound() {
        cuts.dropUnnamed();
        cuts.refound(
                "new",
                "11",
                new Membership(1, List.of(ClusterMember.founding(new NodeAddress(NODE, "host", 1, 2, 3, 4)))),
                List.of());
    }

    private void name(ResourceKind kind, ResourceId id) {
        catalog.apply(new CatalogCommand.Reserve(new ResourceName(kind, "0", "t")));
        catalog.apply(new CatalogCommand.Activate(id));
    }

    private void createQueue(ResourceId id) {
        receiver.apply(new QueueCommand.Create(id, "q", new TreeMap<>(), new TreeMap<>()));
    }

    private static Command deliver(long number, long cursor) {
        return deliver(TOPIC, number, cursor);
    }

    private static Command deliver(ResourceId source, long number, long cursor) {
        return new TabletCommand.Deliver(new DeliveryBatch(
                source,
                List.of(new DeliveryItem(number, Bytes.EMPTY, "")),
                List.of(new DeliveryTarget(QUEUE, cursor, Bytes.EMPTY, false, List.of(0)))));
    }

    private static OutboxMessage moved() {
        return new OutboxMessage.Message(
                new ResourceId(9),
                "source",
                QUEUE,
                "q",
                1,
                new MessageSnapshot(
                        new MessageOrigin(
                                new ResourceId(9),
                                1,
                                0,
                                MessageOrigin.NO_QUEUE,
                                SENDER,
                                "",
                                Optional.empty(),
                                Optional.empty()),
                        1,
                        0,
                        0,
                        0,
                        Bytes.EMPTY,
                        Optional.empty()));
    }

    private int messages() {
        List<MessageRow> rows = new ArrayList<>();
        receiver.write(tx -> tx.scan(
                QueueTables.MESSAGES,
                new Keys.InResource(QUEUE, 0),
                new Keys.InResource(QUEUE, -1L),
                (key, row) -> rows.add(row)));
        return rows.size();
    }

    private static final class Rows implements CutTablet {
        private final MemoryStore store = new MemoryStore();
        private final Machine machine = Machines.create();
        private long index;

        Reply query(Query query) {
            return read(view -> machine.query(view, query, 1));
        }

        <V> Optional<V> row(Table<Keys.OfResource, V> table, ResourceId id) {
            return read(view -> view.get(table, new Keys.OfResource(id)));
        }

        @Override
        public <R> R read(Function<View, R> read) {
            return store.read(read);
        }

        @Override
        public void write(Consumer<Tx> write) {
            store.write(tx -> {
                write.accept(tx);
                return true;
            });
        }

        @Override
        public void apply(Command command) {
            store.write(tx ->
                    machine.apply(tx, 1, ++index, new Entry(1, List.of(new Entry.Item(RequestId.NONE, command)))));
        }
    }
}
