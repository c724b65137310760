package io.sluice.node.leader;

import io.sluice.node.command.Command;
import io.sluice.node.command.Entry;
import io.sluice.node.command.Query;
import io.sluice.node.command.Reply;
import io.sluice.node.fixture.BoundedWork;
import io.sluice.node.fixture.MemoryStore;
import io.sluice.node.machine.Effect;
import io.sluice.node.machine.Machine;
import io.sluice.node.machine.assembly.Machines;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.RequestId;
import io.sluice.node.model.TabletId;
import io.sluice.node.raft.api.ProposeFailure;
import io.sluice.node.raft.api.Tablets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** One tablet that this node leads, with the real rules upon rows in memory: what is proposed is applied at once. */
public final class OneTablet implements Tablets {
    public final List<Command> proposed = new ArrayList<>();
    final List<Effect> effects = new ArrayList<>();
    /** Hears each effect before whoever proposed hears the reply, as a leader does. */
    public Consumer<Effect> ear = effect -> {};

    /** Runs what answers whoever proposed. */
    public Executor answering = Runnable::run;

    /** The reads that were asked of the leader. */
    public final List<Query> reads = new ArrayList<>();

    /** Runs what answers a read, as a majority's responses do. */
    public Executor confirming = Runnable::run;

    public long term = 1;

    private final MemoryStore store = new MemoryStore();
    private final Machine machine = Machines.create();
    private long nowMillis = 1_700_000_000_000L;
    private long index;
    private boolean deposed;
    private boolean slow;

    /** No longer leads: what is proposed or read fails. */
    public void depose(boolean really) {
        deposed = really;
    }

    /** What is proposed is never answered. */
    void hang() {
        slow = true;
    }

    public void pass(long millis) {
        nowMillis += millis;
    }

    public long nowMillis() {
        return nowMillis;
    }

    public Reply apply(Command command) {
        return apply(RequestId.NONE, command);
    }

    private Reply apply(RequestId requestId, Command command) {
        Entry entry = new Entry(nowMillis, List.of(new Entry.Item(requestId, command)));
        var result = store.write(tx -> BoundedWork.apply(machine, tx, 1, ++index, entry));
        effects.addAll(result.effects());
        result.effects().forEach(ear);
        return store.read(view -> machine.fill(view, command, result.replies().get(0)));
    }

    public Reply ask(Query query) {
        return store.read(view -> machine.query(view, query, nowMillis));
    }

    @Override
    public CompletableFuture<Reply> propose(TabletId tablet, RequestId requestId, Command command, byte[] encodedItem) {
        proposed.add(command);
        if (slow) {
            return new CompletableFuture<>();
        }
        if (deposed) {
            return CompletableFuture.failedFuture(ProposeFailure.notLeader("deposed", Optional.empty()));
        }
        Reply reply = apply(requestId, command);
        CompletableFuture<Reply> answer = new CompletableFuture<>();
        answering.execute(() -> answer.complete(reply));
        return answer;
    }

    @Override
    public long logMillis(TabletId tablet) {
        return nowMillis;
    }

    @Override
    public Optional<Reply> queryStale(TabletId tablet, Query query) {
        return Optional.of(ask(query));
    }

    @Override
    public List<TabletId> held() {
        throw new UnsupportedOperationException();
    }

    @Override
    public Optional<Replica> replica(TabletId tablet) {
        return Optional.of(new Replica(
                tablet, "LEADER", true, term, Optional.empty(), index, index, 0, format(tablet), List.of()));
    }

    @Override
    public boolean diskLow() {
        return false;
    }

    @Override
    public boolean leads(TabletId tablet) {
        return !deposed;
    }

    @Override
    public int format(TabletId tablet) {
        return machine.format();
    }

    @Override
    public Optional<NodeId> leaderOf(TabletId tablet) {
        return Optional.empty();
    }

    @Override
    public CompletableFuture<Reply> query(TabletId tablet, Query query) {
        reads.add(query);
        return CompletableFuture.supplyAsync(
                () -> {
                    if (deposed) {
                        throw ProposeFailure.notLeader("deposed", Optional.empty());
                    }
                    return ask(query);
                },
                confirming);
    }

    @Override
    public List<Effect> hints(TabletId tablet) {
        return store.read(view -> {
            List<Effect> hints = new ArrayList<>();
            machine.hints(view, nowMillis, hints::add);
            return hints;
        });
    }

    @Override
    public boolean answered(TabletId tablet, RequestId requestId) {
        return machine.answered(requestId);
    }

    @Override
    public CompletableFuture<Void> create(TabletId tablet, List<NodeId> members) {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletableFuture<Void> transfer(TabletId tablet, NodeId to) {
        throw new UnsupportedOperationException();
    }

    /** Creates the duties of one kind, as a new leader does. */
    public static List<Duty> duties(KindDuties kind, LeaderContext context) {
        return kind.create(context, new OutboxDispatcher(context));
    }

    /** The same, followed by those that every tablet has. */
    public static List<Duty> allDuties(KindDuties kind, LeaderContext context) {
        OutboxDispatcher outbox = new OutboxDispatcher(context);
        return Stream.concat(kind.create(context, outbox).stream(), Stream.of(outbox, Sweeps.duty(context)))
                .toList();
    }

    /** For duties that use neither the router nor the timer. */
    public LeaderContext context(TabletId id, Executor executor) {
        return new LeaderContext(
                id,
                term,
                this,
                () -> {
                    throw new AssertionError("the duty used the router");
                },
                new ManualTimer(),
                executor);
    }
}
