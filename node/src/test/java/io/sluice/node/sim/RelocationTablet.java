package io.sluice.node.sim;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import com.google.common.reflect.Reflection;
import io.netty.util.Timer;
import io.netty.util.TimerTask;
import io.sluice.node.command.Command;
import io.sluice.node.command.Entry;
import io.sluice.node.command.Query;
import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.command.codec.EntryCodec;
import io.sluice.node.fixture.BoundedWork;
import io.sluice.node.fixture.MemoryStore;
import io.sluice.node.fixture.StateDigest;
import io.sluice.node.leader.Duty;
import io.sluice.node.leader.LeaderContext;
import io.sluice.node.leader.OneTablet;
import io.sluice.node.leader.queue.PollDuty;
import io.sluice.node.leader.queue.QueueDuties;
import io.sluice.node.leader.queue.QueuePermissions;
import io.sluice.node.machine.ApplyResult;
import io.sluice.node.machine.Effect;
import io.sluice.node.machine.Machine;
import io.sluice.node.model.Generation;
import io.sluice.node.model.Limits;
import io.sluice.node.model.RequestId;
import io.sluice.node.model.TabletId;
import io.sluice.node.raft.api.ProposeFailure;
import io.sluice.node.raft.api.Tablets;
import io.sluice.node.state.View;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * A tablet of a {@link RelocationCluster}: a leader with the real duties, and a follower. Only the leader crashes, so
 * their rows differ if what a machine keeps in memory does not follow from its rows.
 */
final class RelocationTablet {
    final TabletId id;

    /** How far its clock is ahead. */
    long skewMillis;

    int commitMillisMax = 10;

    private final RelocationCluster cluster;
    private final List<Proposal> proposed = new ArrayList<>();
    private final List<Duty> duties = new ArrayList<>();
    private MemoryStore rows = new MemoryStore();
    private MemoryStore followerRows = new MemoryStore();
    private Machine machine;
    private Machine follower;
    private long index;
    private long term;
    private boolean up;

    private record Proposal(Entry.Item item, CompletableFuture<Reply> reply) {}

    RelocationTablet(TabletId id, RelocationCluster cluster) {
        this.id = id;
        this.cluster = cluster;
        machine = cluster.machines.get();
        follower = cluster.machines.get();
    }

    boolean isUp() {
        return up;
    }

    long clockMillis() {
        return cluster.tasks.nowMillis() + skewMillis;
    }

    <R> R read(Function<View, R> read) {
        return rows.read(read);
    }

    Reply ask(Query query) {
        return read(view -> machine.query(view, query, clockMillis()));
    }

    List<Effect> hints() {
        return read(view -> {
            List<Effect> hints = new ArrayList<>();
            machine.hints(view, clockMillis(), hints::add);
            return hints;
        });
    }

    boolean equalsItsFollower() {
        return read(StateDigest::of).equals(followerRows.read(StateDigest::of));
    }

    CompletableFuture<Reply> propose(RequestId requestId, Command command) {
        if (!up) {
            return CompletableFuture.failedFuture(ProposeFailure.unknown(id + " has no leader"));
        }
        byte[] encoded = EntryCodec.encodeItem(requestId, command);
        Rule.CONTRACT.holds(encoded.length <= Limits.COMMAND_BYTES_MAX, "a command has ", encoded.length, " bytes");
        if (proposed.isEmpty()) {
            cluster.tasks.after(1 + cluster.random.below(commitMillisMax), this::commit);
        }
        proposed.add(new Proposal(EntryCodec.decodeItem(encoded), new CompletableFuture<>()));
        return proposed.getLast().reply();
    }

    private void commit() {
        List<Proposal> batch = List.copyOf(proposed);
        proposed.clear();
        if (batch.isEmpty()) {
            return;
        }
        Entry entry =
                new Entry(clockMillis(), batch.stream().map(Proposal::item).toList());
        index++;
        boolean foreseeable = !(machine instanceof MutantMachine)
                && entry.stampMillis() >= read(machine::applied).millis();
        boolean waits = machine.mustWait(entry.items().getFirst().command(), entry.stampMillis());
        ApplyResult result = rows.write(tx -> BoundedWork.apply(machine, tx, 1, index, entry));
        ApplyResult followed = followerRows.write(tx -> follower.apply(tx, 1, index, entry));
        Rule.C2_REPLICAS_EQUAL.holds(result.replies().equals(followed.replies()), "replies differ on ", id);
        Rule.RELOCATION.holds(
                !foreseeable
                        || waits == result.replies().getFirst().equals(new Reply.Rejected(RejectionCode.RELOCATING)),
                "the leader does not foresee who waits");
        List<Reply> filled = IntStream.range(0, batch.size())
                .mapToObj(i -> read(view -> machine.fill(
                        view, entry.items().get(i).command(), result.replies().get(i))))
                .toList();
        cluster.observer.applied(this, entry, result.replies(), filled);
        if (up) {
            result.effects().forEach(effect -> duties.forEach(duty -> duty.notice(effect)));
            IntStream.range(0, batch.size()).forEach(i -> batch.get(i).reply().complete(filled.get(i)));
        } else {
            fail(batch);
        }
    }

    /** Loses what is proposed, the replies and effects of the current entry, and all that is only in memory. */
    void crash() {
        up = false;
        term++;
        duties.forEach(Duty::end);
        duties.clear();
        List<Proposal> lost = List.copyOf(proposed);
        proposed.clear();
        fail(lost);
    }

    private void fail(List<Proposal> lost) {
        lost.forEach(one -> one.reply().completeExceptionally(ProposeFailure.unknown(id + " has crashed")));
    }

    /** Begins again without rows, as after its abandonment. */
    void empty() {
        rows = new MemoryStore();
        followerRows = new MemoryStore();
        follower = cluster.machines.get();
        index = Generation.first(Generation.of(index) + 1);
        for (MemoryStore store : List.of(rows, followerRows)) {
            store.write(tx -> {
                follower.skip(tx, 1, index);
                return true;
            });
        }
    }

    void start() {
        up = true;
        machine = cluster.machines.get();
        read(view -> {
            machine.open(view);
            return true;
        });
        var context =
                new LeaderContext(id, term, asTablets(), () -> cluster, timer(), task -> cluster.tasks.after(0, task));
        var queues = new QueueDuties(
                queue -> Optional.empty(), () -> {}, CompletableFuture.completedFuture(QueuePermissions.UNCHECKED));
        duties.addAll(OneTablet.allDuties(queues, context));
        duties.removeIf(PollDuty.class::isInstance); // it reads the real clock
        hints().forEach(hint -> duties.forEach(duty -> duty.recover(hint)));
        duties.forEach(duty -> tick(duty, term));
    }

    private void tick(Duty duty, long ofTerm) {
        cluster.tasks.after(duty.tickMillis(), () -> {
            if (term == ofTerm) {
                duty.tick();
                tick(duty, ofTerm);
            }
        });
    }

    /** The duties of an ended term may still propose, as those of a deposed leader do. */
    private Tablets asTablets() {
        return Reflection.newProxy(Tablets.class, (proxy, method, arguments) -> switch (method.getName()) {
            case "logMillis" -> clockMillis();
            case "format" -> machine.format();
            case "propose" -> propose((RequestId) arguments[1], (Command) arguments[2]);
            case "queryStale" -> Optional.of(ask((Query) arguments[1])).filter(((Class<?>) arguments[2])::isInstance);
            default -> throw new UnsupportedOperationException(method.getName());
        });
    }

    /** For timeouts that nobody cancels. */
    private Timer timer() {
        return Reflection.newProxy(Timer.class, (proxy, method, arguments) -> {
            cluster.tasks.after(
                    ((TimeUnit) arguments[2]).toMillis((Long) arguments[1]),
                    () -> assertDoesNotThrow(() -> ((TimerTask) arguments[0]).run(null)));
            return null;
        });
    }
}
