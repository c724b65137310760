package io.sluice.node.ageing;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.node.command.Command;
import io.sluice.node.command.Entry;
import io.sluice.node.command.Query;
import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.Reply;
import io.sluice.node.command.ScheduleCommand;
import io.sluice.node.command.TabletCommand;
import io.sluice.node.fixture.AllRows;
import io.sluice.node.fixture.BoundedWork;
import io.sluice.node.machine.ApplyResult;
import io.sluice.node.machine.Effect;
import io.sluice.node.machine.Machine;
import io.sluice.node.machine.PayloadFilter;
import io.sluice.node.machine.assembly.Machines;
import io.sluice.node.machine.work.CountingTx;
import io.sluice.node.machine.work.Work;
import io.sluice.node.model.Format;
import io.sluice.node.model.RequestId;
import io.sluice.node.model.TabletId;
import io.sluice.node.state.TableId;
import io.sluice.node.storage.RocksStore;
import io.sluice.node.storage.StoreEngine;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** One tablet on the real storage, with a clock that the test sets. It remembers its largest entry and query. */
final class AgeingTablet implements AutoCloseable {
    static final TabletId ELSEWHERE = new TabletId(2);
    static final Duration TWO_WEEKS = Duration.ofDays(14).plusMinutes(5);

    /** More entries than the duties need for any state of the tests. */
    static final int STEPS_MAX = 1_000;

    /** As many as a leader's duty proposes at a time. */
    private static final int STEPS_PER_ENTRY = 100;

    private static final long BEGIN_MILLIS = 1_700_000_000_000L;

    private final StoreEngine engine;
    private final Path directory;
    private final RocksStore store;
    private final Machine machine;
    private long index;
    private long nowMillis;
    private Work largestEntry = Work.NONE;
    private Work largestQuery = Work.NONE;

    /** Opens a directory, and goes on from its last entry. */
    AgeingTablet(StoreEngine engine, Path directory, int format) {
        this(engine, directory, Machines.create(PayloadFilter.Maker.UNSEALED, format));
    }

    AgeingTablet(StoreEngine engine, Path directory, Machine machine) {
        this.engine = engine;
        this.directory = directory;
        store = RocksStore.open(engine, directory, Machines.TABLES);
        this.machine = machine;
        Machine.Applied applied = store.read(view -> {
            machine.open(view);
            return machine.applied(view);
        });
        index = applied.index();
        nowMillis = Math.max(BEGIN_MILLIS, applied.millis());
    }

    /** Another tablet, with the same rows whenever it is opened again. */
    AgeingTablet neighbour() {
        return new AgeingTablet(engine, Path.of(directory + "'s neighbour"), Format.NEWEST);
    }

    void countEntriesOf(AgeingTablet other) {
        largestEntry = larger(largestEntry, other.largestEntry);
    }

    RocksStore store() {
        return store;
    }

    long nowMillis() {
        return nowMillis;
    }

    void pass(Duration time) {
        nowMillis += time.toMillis();
    }

    Work largestEntry() {
        return largestEntry;
    }

    Work largestQuery() {
        return largestQuery;
    }

    SortedMap<TableId, Long> rowCounts() {
        return store.read(AllRows::counts);
    }

    /** Applies a command that must succeed. */
    Reply apply(Command command) {
        Reply reply = applyTogether(List.of(command)).get(0);
        assertThat(reply).isNotInstanceOf(Reply.Rejected.class);
        return reply;
    }

    List<Reply> applyTogether(List<? extends Command> commands) {
        return applyItems(commands.stream()
                .map(command -> new Entry.Item(RequestId.NONE, command))
                .toList());
    }

    List<Reply> applyItems(List<Entry.Item> items) {
        Entry entry = new Entry(nowMillis, items);
        ApplyResult result = store.write(tx -> BoundedWork.apply(machine, tx, 1, ++index, entry));
        largestEntry = larger(largestEntry, result.work());
        return result.replies();
    }

    /** Entries wait while a query runs, so it is measured like them. */
    Reply ask(Query query) {
        return store.write(tx -> {
            CountingTx counting = new CountingTx(tx);
            Reply reply = machine.query(counting, query, nowMillis);
            largestQuery = larger(largestQuery, counting.work());
            return reply;
        });
    }

    /** Applies what a leader would propose now, in at most so many entries. Returns whether nothing is left. */
    boolean runDuties(int entriesMax) {
        for (int entries = 0; entries < entriesMax; entries++) {
            List<Command> due = new ArrayList<>();
            store.read(view -> {
                machine.hints(view, nowMillis, hint -> step(hint).ifPresent(due::add));
                return true;
            });
            if (due.isEmpty()) {
                return true;
            }
            applyTogether(due.subList(0, Math.min(due.size(), STEPS_PER_ENTRY)));
        }
        return false;
    }

    private Optional<Command> step(Effect hint) {
        if (hint instanceof Effect.Level level && level.dueMillis() <= nowMillis) {
            return Optional.of(new TabletCommand.Sweep(level.resource()));
        } else if (hint instanceof Effect.Due due && due.millis() <= nowMillis) {
            return Optional.of(new TabletCommand.Sweep(due.resource()));
        } else if (hint instanceof Effect.Scheduled scheduled && scheduled.nextMillis() <= nowMillis) {
            return Optional.of(new ScheduleCommand.Run(scheduled.resource(), nowMillis, List.of(), Optional.empty()));
        } else if (hint instanceof Effect.Moving moving && moving.nextMillis() <= nowMillis) {
            return Optional.of(new QueueCommand.ContinueMove(moving.resource()));
        }
        return Optional.empty();
    }

    private static Work larger(Work one, Work other) {
        return new Work(
                Math.max(one.rowsRead(), other.rowsRead()),
                Math.max(one.rowsWritten(), other.rowsWritten()),
                Math.max(one.rowsDeleted(), other.rowsDeleted()),
                Math.max(one.rangesDeleted(), other.rangesDeleted()),
                Math.max(one.bytes(), other.bytes()));
    }

    @Override
    public void close() {
        store.close();
    }
}
