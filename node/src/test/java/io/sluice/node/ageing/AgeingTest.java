package io.sluice.node.ageing;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.node.command.Command;
import io.sluice.node.command.Query;
import io.sluice.node.command.Reply;
import io.sluice.node.machine.ApplyContext;
import io.sluice.node.machine.KindRules;
import io.sluice.node.machine.Machine;
import io.sluice.node.machine.PayloadFilter;
import io.sluice.node.machine.ReadContext;
import io.sluice.node.machine.TabletMachine;
import io.sluice.node.machine.assembly.Machines;
import io.sluice.node.machine.queue.QueueInbox;
import io.sluice.node.machine.queue.QueueMachine;
import io.sluice.node.machine.work.Work;
import io.sluice.node.model.Format;
import io.sluice.node.model.ResourceId;
import io.sluice.node.state.Keys;
import io.sluice.node.state.TableId;
import io.sluice.node.state.queue.QueueTables;
import io.sluice.node.storage.StoreEngine;
import io.sluice.node.storage.rocks.StoreConfig;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Stores each kind of state at one and at ten times a size, and lets each event happen to a copy of both. No entry may
 * exceed its limit, and the largest entry and query must not grow with the state.
 */
final class AgeingTest {
    /** More than one command cleans up, so that the smaller state already takes the largest steps. */
    private static final int SIZE = 1_500;

    /** A step of the larger state may take so many times the work; one that is proportional takes ten. */
    private static final int GROWTH_MAX = 3;

    /** Steps below these may differ in any way, because the smaller state may have nothing to do. */
    private static final int FEW_ROWS = 5_000;

    private static final int FEW_BYTES = 1 << 20;

    private static final int FIRST_STEPS = 3;

    /** The tables that no state below fills, and what keeps each small. */
    private static final Map<String, List<TableId>> SMALL_TABLES = Map.of(
            "one row",
            List.of(
                    TableId.APPLIED,
                    TableId.FORMAT,
                    TableId.CLUSTER,
                    TableId.MEMBERS,
                    TableId.PLACEMENT,
                    TableId.ENCRYPTION_KEYS,
                    TableId.ORIGIN,
                    TableId.RESTORE_PAUSE,
                    TableId.COUNTED_RESOURCES,
                    TableId.COUNTED_STREAMS,
                    TableId.RELOCATION,
                    TableId.TABLET_RELOCATION,
                    TableId.RELOCATION_COPY),
            "a row for each node or tablet",
            List.of(TableId.NODES, TableId.TABLETS, TableId.OUTBOX_LANES, TableId.INBOX, TableId.HAND_OVERS),
            "a constant in Limits, for each cluster, account, stream or subscription",
            List.of(
                    TableId.ACCESS_KEYS,
                    TableId.ACTIVE_MOVES,
                    TableId.REPLAYS,
                    TableId.DELIVERY_ATTEMPTS,
                    TableId.STREAM_CONSUMERS,
                    TableId.PIPES,
                    TableId.PIPE_RESOURCES,
                    TableId.SCHEMAS,
                    TableId.ITEM_TABLES,
                    TableId.ITEM_TABLE_SETTINGS),
            "a row for each restore of a resource",
            List.of(TableId.ID_MASKS, TableId.EPOCHS),
            "a row for each subscription and day",
            List.of(TableId.BACKLOG_CLEANUPS));

    private static final Set<TableId> FILLED = EnumSet.noneOf(TableId.class);
    private static final Set<OldState> TESTED = new HashSet<>();
    private static final List<OldState> STATES = Stream.of(
                    OldQueues.all(), OldTopics.all(), OldStreams.all(), OldCatalog.all(), OldExpiries.all())
            .flatMap(List::stream)
            .toList();

    private final StoreEngine engine = new StoreEngine(StoreConfig.defaults());
    private final Path directory;

    AgeingTest(@TempDir Path directory) {
        this.directory = directory;
    }

    static List<OldState> states() {
        return STATES;
    }

    @AfterEach
    void close() {
        engine.close();
    }

    @AfterAll
    static void everyTableIsFilledOrSmall() {
        if (TESTED.size() == STATES.size()) {
            Set<TableId> uncovered = EnumSet.allOf(TableId.class);
            uncovered.removeAll(FILLED);
            SMALL_TABLES.values().forEach(uncovered::removeAll);
            assertThat(uncovered).as("tables that no old state fills").isEmpty();
        }
    }

    @ParameterizedTest
    @MethodSource("states")
    void noStepGrowsWith(OldState state) {
        assertThat(growingSteps(state, Machines::create)).isEmpty();
        TESTED.add(state);
    }

    @Test
    void findsASweepThatReadsAWholeBacklog() {
        Supplier<Machine> planted = () -> new TabletMachine(
                List.of(new ReadsAllSpans(), new QueueMachine(PayloadFilter.Maker.UNSEALED)),
                List.of(new QueueInbox()),
                Format.NEWEST);

        assertThat(growingSteps(OldQueues.SLOW_BACKLOG, planted))
                .anyMatch(step -> step.startsWith("an entry after a shorter retention"));
    }

    private static final class ReadsAllSpans implements KindRules {
        @Override
        public Optional<Reply> apply(Command command, ApplyContext context) {
            return Optional.empty();
        }

        @Override
        public Optional<Reply> query(Query query, ReadContext context) {
            return Optional.empty();
        }

        @Override
        public void sweep(ResourceId queue, ApplyContext context) {
            context.tx()
                    .scan(
                            QueueTables.SPANS,
                            new Keys.InResource(queue, 0),
                            new Keys.InResource(queue, -1L),
                            (key, span) -> true);
        }
    }

    private List<String> growingSteps(OldState state, Supplier<Machine> machines) {
        List<String> growing = new ArrayList<>();
        try (AgeingTablet small = new AgeingTablet(engine, directory.resolve("small"), machines.get());
                AgeingTablet large = new AgeingTablet(engine, directory.resolve("large"), machines.get())) {
            state.fill().accept(small, SIZE);
            state.fill().accept(large, 10 * SIZE);
            Map<TableId, Long> fewRows = small.rowCounts();
            large.rowCounts().forEach((table, rows) -> {
                if (rows >= 5 * fewRows.getOrDefault(table, rows)) {
                    FILLED.add(table);
                }
            });
            for (OldState.Event event : state.events()) {
                Steps few = stepsAfter(event, state, machines.get(), small, directory.resolve("small " + event.name()));
                Steps many =
                        stepsAfter(event, state, machines.get(), large, directory.resolve("large " + event.name()));
                if (!state.growsToLimit()) {
                    growth(few.entry(), many.entry())
                            .ifPresent(how -> growing.add("an entry after " + event.name() + how));
                    growth(few.query(), many.query())
                            .ifPresent(how -> growing.add("a query after " + event.name() + how));
                }
            }
        }
        return growing;
    }

    /** The largest of each kind. */
    private record Steps(Work entry, Work query) {}

    private Steps stepsAfter(OldState.Event event, OldState state, Machine machine, AgeingTablet filled, Path copy) {
        filled.store().checkpoint(copy);
        try (AgeingTablet tablet = new AgeingTablet(engine, copy, machine)) {
            event.action().accept(tablet);
            state.queries().forEach(tablet::ask);
            if (event.tablesEmptied().isEmpty()) {
                tablet.runDuties(FIRST_STEPS);
            } else {
                assertThat(tablet.runDuties(AgeingTablet.STEPS_MAX))
                        .as("the duties end after " + event.name())
                        .isTrue();
                assertThat(tablet.rowCounts().keySet())
                        .as(event.name())
                        .doesNotContainAnyElementsOf(event.tablesEmptied());
            }
            state.queries().forEach(tablet::ask);
            return new Steps(tablet.largestEntry(), tablet.largestQuery());
        }
    }

    private static Optional<String> growth(Work few, Work many) {
        boolean grows = many.rows() > Math.max(FEW_ROWS, GROWTH_MAX * few.rows())
                || many.rangesDeleted() > GROWTH_MAX * few.rangesDeleted()
                || many.bytes() > Math.max(FEW_BYTES, GROWTH_MAX * few.bytes());
        return grows ? Optional.of(" grows from " + few + " to " + many) : Optional.empty();
    }
}
