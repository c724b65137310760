package io.sluice.node.machine.assembly;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Maps;
import io.sluice.node.command.CatalogCommand;
import io.sluice.node.command.CatalogQuery;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.command.Command;
import io.sluice.node.command.Entry;
import io.sluice.node.command.OutboxMessage;
import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.QueueReply;
import io.sluice.node.command.Reply;
import io.sluice.node.command.TabletCommand;
import io.sluice.node.command.TabletQuery;
import io.sluice.node.command.TabletReply;
import io.sluice.node.fixture.MemoryStore;
import io.sluice.node.machine.Machine;
import io.sluice.node.machine.part.Outbox;
import io.sluice.node.machine.relocation.CopiedTables;
import io.sluice.node.machine.relocation.Residences;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.RequestId;
import io.sluice.node.model.Residence;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.catalog.ClusterMember;
import io.sluice.node.model.catalog.Membership;
import io.sluice.node.model.catalog.NodeAddress;
import io.sluice.node.model.catalog.Relocation;
import io.sluice.node.model.queue.Outgoing;
import io.sluice.node.state.Keys;
import io.sluice.node.state.Tx;
import io.sluice.node.state.View;
import io.sluice.node.state.queue.QueueTables;
import io.sluice.node.state.tablet.RelocationRow;
import io.sluice.node.state.tablet.RelocationTables;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A queue relocates back and forth while it takes sends and another queue's dead letters, and has dead letters of its
 * own. Each tablet's log is then cut at a moment of its own, and restored.
 */
final class RelocationCutsTest {
    private static final NodeId NODE = new NodeId("n1");
    private static final int TABLETS = 4;
    private static final ResourceId QUEUE = new ResourceId(1);
    private static final ResourceId DEAD = new ResourceId(2);
    private static final ResourceId FEEDER = new ResourceId(3);
    private static final int RESTORES = 150;

    /** The cuts differ by so many entries at most, which is more than two relocations take. */
    private static final int SKEW_MAX = 120;

    /** An entry of one command, and its place among the entries of all tablets. */
    private record Logged(int moment, Command command) {}

    /** The moment after which each body was acknowledged. */
    private final Map<String, Integer> acknowledged = new TreeMap<>();

    private int moment;

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void anyCutsLeaveOneQueueAndEveryAcknowledgedMessage(long seed) {
        List<Tablet> live = tablets();
        create(live);
        int created = moment;
        Random random = new Random(seed);
        for (int target : List.of(2, 1, 3, 2)) {
            relocate(live, new TabletId(target), random);
        }
        assertThat(bodies(live)).isEqualTo(acknowledged.keySet());
        int end = moment;
        Map<String, Integer> sent = new TreeMap<>(acknowledged);
        Set<RelocationRow.Stage> stagesCut = new TreeSet<>();

        for (int i = 0; i < RESTORES; i++) {
            int point = random.nextInt(created, end);
            int skew = random.nextInt(1, SKEW_MAX);
            List<Tablet> restored = tablets();
            for (int number = 0; number < TABLETS; number++) {
                int cut = point + random.nextInt(skew);
                List<Logged> log = live.get(number).log;
                restored.get(number)
                        .replay(
                                log,
                                log.stream().filter(one -> one.moment <= cut).count());
                restored.get(number).read(RelocationTables::last).ifPresent(row -> stagesCut.add(row.stage()));
            }
            restore(restored, live);

            assertOneQueue(restored);
            relocate(restored, new TabletId(1 + home(restored).value() % 3), random);
            assertOneQueue(restored);
            assertThat(bodies(restored))
                    .containsAll(Maps.filterValues(sent, at -> at <= point).keySet());
        }
        assertThat(stagesCut).containsOnly(RelocationRow.Stage.values());
    }

    /** The steps of {@code Recovery}. */
    private static void restore(List<Tablet> restored, List<Tablet> live) {
        TabletCuts cuts = new TabletCuts(restored);
        for (boolean moved = true; moved; ) {
            moved = false;
            for (int number = 1; number < TABLETS; number++) {
                LaterCut later = new LaterCut(cuts, new TabletId(number));
                List<Logged> log = live.get(number).log;
                for (int index = restored.get(number).log.size(); index < log.size(); index++) {
                    later.read(index + 1, log.get(index).command);
                }
                moved |= restored.get(number).replay(log, later.index().orElse(0));
            }
        }
        cuts.relocations().endOnTablets();
        List<String> refusals = new ArrayList<>();
        for (int number = 0; number < TABLETS; number++) {
            TabletId tablet = new TabletId(number);
            live.get(number).log.stream().skip(restored.get(number).log.size()).forEach(logged -> {
                cuts.completeDelivery(tablet, logged.command);
                refusals.addAll(cuts.refusals(tablet, logged.command));
            });
        }
        refusals.forEach(cuts::rememberRefusal);
        cuts.dropUnnamed();
        var member = ClusterMember.founding(new NodeAddress(NODE, "host", 1, 2, 3, 4));
        cuts.refound("new", "11", new Membership(1, List.of(member)), List.of());
        for (int number = 1; number < TABLETS; number++) {
            restored.getFirst().apply(new CatalogCommand.ConfirmReplica(new TabletId(number), NODE));
        }
    }

    private static void assertOneQueue(List<Tablet> tablets) {
        Tablet home = tablets.get(home(tablets).value());
        assertThat(home.<Boolean>read(view -> CopiedTables.hasQueue(view, QUEUE)))
                .isTrue();
        assertThat(home.<Long>read(view -> Residences.relocationOf(view, QUEUE)))
                .isEqualTo(placed(tablets, QUEUE).relocation());
        assertThat(tablets).filteredOn(tablet -> tablet != home).allSatisfy(other -> {
            assertThat(other.<Boolean>read(view -> CopiedTables.hasQueue(view, QUEUE)))
                    .isFalse();
            assertThat(other.bodies(QUEUE)).isEmpty();
        });
    }

    private void create(List<Tablet> tablets) {
        Tablet catalog = tablets.getFirst();
        catalog.apply(new CatalogCommand.Form("old", "00", List.of(NODE), TABLETS - 1));
        for (ResourceId queue : List.of(QUEUE, DEAD, FEEDER)) {
            TabletId tablet = new TabletId(queue.equals(FEEDER) ? 3 : 1);
            catalog.apply(new CatalogCommand.ConfirmReplica(tablet, NODE)); // so that it is the emptiest
            catalog.apply(new CatalogCommand.Reserve(new ResourceName(ResourceKind.QUEUE, "0", queue.toString())));
            catalog.apply(new CatalogCommand.Activate(queue));
            ResourceId next = queue.equals(FEEDER) ? QUEUE : DEAD;
            tablets.get(tablet.value())
                    .apply(new QueueCommand.Create(
                            queue,
                            queue.toString(),
                            new TreeMap<>(Map.of("RedrivePolicy", "{}")),
                            new TreeMap<>(),
                            Optional.of(new QueueCommand.Redrive(next, new TabletId(1), 1, next.toString()))));
        }
        catalog.apply(new CatalogCommand.ConfirmReplica(new TabletId(2), NODE));
    }

    /** Takes the steps of {@code RelocationDuty}, under load. */
    private void relocate(List<Tablet> tablets, TabletId target, Random random) {
        var begin = new CatalogCommand.BeginRelocation(QUEUE, false, Optional.of(target), OptionalLong.of(0));
        Relocation begun = ((CatalogReply.LastRelocation) tablets.getFirst().run(begin))
                .relocation()
                .orElseThrow();
        var relocate = new TabletCommand.Relocate(begun.number(), QUEUE, target);
        while (((TabletReply.RelocationStatus)
                        tablets.get(begun.source().value()).run(relocate))
                .running()) {
            work(tablets, random);
        }
        tablets.getFirst().apply(new CatalogCommand.EndRelocation(begun.number(), Optional.of(target), ""));
        work(tablets, random);
    }

    private void work(List<Tablet> tablets, Random random) {
        for (ResourceId queue : List.of(QUEUE, FEEDER)) {
            Tablet tablet = tablets.get(placed(tablets, queue).tablet().value());
            String body = "m" + moment;
            var message = new Outgoing(new Bytes(body.getBytes(StandardCharsets.UTF_8)), 1, OptionalLong.empty());
            if (tablet.run(new QueueCommand.Send(queue, List.of(message))) instanceof QueueReply.Sent) {
                acknowledged.put(body, moment);
            }
            // The second receive of a message makes it a dead letter.
            tablet.apply(new QueueCommand.Receive(queue, 1 + random.nextInt(2), OptionalLong.of(0), false));
        }
        for (int from = 1; from < TABLETS; from++) {
            for (TabletId to : tablets.get(from).read(Outbox::destinations)) {
                if (random.nextInt(4) > 0) {
                    dispatch(tablets, new TabletId(from), to, 1 + random.nextInt(8));
                }
            }
        }
    }

    private static void dispatch(List<Tablet> tablets, TabletId from, TabletId to, int messagesMax) {
        Tablet sender = tablets.get(from.value());
        var batch = sender.read(view -> Outbox.front(view, new TabletQuery.Outbox(to, messagesMax, 1 << 20)));
        var accept = new TabletCommand.Accept(from, batch.first(), batch.messages());
        if (tablets.get(to.value()).run(accept) instanceof TabletReply.Accepted accepted) {
            List<TabletCommand.Replacement> followed = new ArrayList<>();
            for (long sequence : accepted.refused()) {
                if (batch.messages().get((int) (sequence - batch.first())) instanceof OutboxMessage.Message message) {
                    CatalogReply.Placed now = placed(tablets, message.to());
                    followed.add(new TabletCommand.Replacement(
                            sequence, message.to(), now.tablet(), Residence.after(now.relocation())));
                }
            }
            sender.apply(
                    new TabletCommand.Settle(to, batch.first(), batch.messages().size(), accepted.refused(), followed));
        }
    }

    private static Set<String> bodies(List<Tablet> tablets) {
        Set<String> bodies = new TreeSet<>();
        for (Tablet tablet : tablets) {
            List.of(QUEUE, DEAD, FEEDER).forEach(queue -> bodies.addAll(tablet.bodies(queue)));
            for (TabletId to : tablet.read(Outbox::destinations)) {
                var all = new TabletQuery.Outbox(to, Integer.MAX_VALUE, Integer.MAX_VALUE);
                for (OutboxMessage waiting :
                        tablet.read(view -> Outbox.front(view, all)).messages()) {
                    if (waiting instanceof OutboxMessage.Message message) {
                        bodies.add(text(message.snapshot().payload()));
                    }
                }
            }
        }
        return bodies;
    }

    private static String text(Bytes payload) {
        return new String(payload.array(), StandardCharsets.UTF_8);
    }

    private static TabletId home(List<Tablet> tablets) {
        return placed(tablets, QUEUE).tablet();
    }

    private static CatalogReply.Placed placed(List<Tablet> tablets, ResourceId queue) {
        Tablet catalog = tablets.getFirst();
        var locate = new CatalogQuery.Locate(new ResourceName(ResourceKind.QUEUE, "0", queue.toString()));
        return (CatalogReply.Placed) catalog.read(view -> catalog.machine.query(view, locate, 0));
    }

    private List<Tablet> tablets() {
        return Stream.generate(Tablet::new).limit(TABLETS).toList();
    }

    private final class Tablet implements CutTablet {
        private final MemoryStore store = new MemoryStore();
        private final Machine machine = Machines.create();
        private final List<Logged> log = new ArrayList<>();

        Reply run(Command command) {
            return run(new Logged(++moment, command));
        }

        /** Returns whether there was anything to replay. */
        boolean replay(List<Logged> original, long untilIndex) {
            int before = log.size();
            while (log.size() < untilIndex) {
                run(original.get(log.size()));
            }
            return log.size() > before;
        }

        List<String> bodies(ResourceId queue) {
            return keys(QueueTables.MESSAGES, new Keys.InResource(queue, 0), new Keys.InResource(queue, -1L)).stream()
                    .map(key ->
                            text(get(QueueTables.MESSAGES, key).orElseThrow().payload()))
                    .toList();
        }

        private Reply run(Logged logged) {
            log.add(logged);
            Entry entry = new Entry(logged.moment, List.of(new Entry.Item(RequestId.NONE, logged.command)));
            return store.write(tx -> machine.apply(tx, 1, log.size(), entry))
                    .replies()
                    .getFirst();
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
            run(command);
        }
    }
}
