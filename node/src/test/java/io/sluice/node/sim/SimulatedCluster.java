package io.sluice.node.sim;

import io.sluice.node.command.Entry;
import io.sluice.node.command.Query;
import io.sluice.node.command.Reply;
import io.sluice.node.command.codec.EntryCodec;
import io.sluice.node.fixture.StateDigest;
import io.sluice.node.machine.ApplyResult;
import io.sluice.node.model.Bytes;
import io.sluice.node.sim.SimulatedLog.Slot;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Three replicas, of which one leads: group commit, entries in flight, changes of the leader. What each
 * replica computes is held to what the first one did, and that to the judge.
 */
final class SimulatedCluster {
    private static final int ENTRY_ITEMS_MAX = 8;
    private static final int SIZE_CHECKS_PER_DIGEST = 16;

    final List<SimulatedReplica> replicas;
    final SimulatedLog log = new SimulatedLog();

    /** Size checks and digests read all rows, so a simulation with thousands of messages makes fewer of them. */
    long entriesPerSizeCheck = 1;

    private final ReplyChecker checker;
    private final DeterministicTasks tasks;
    private final SeededRandom random;
    private final History history;
    private final Map<Long, ApplyResult> results = new HashMap<>();
    private final Map<Long, String> digests = new HashMap<>();
    private final List<Proposal> waiting = new ArrayList<>();
    private final Deque<Batch> inFlight = new ArrayDeque<>();
    private Optional<SimulatedReplica> leader = Optional.empty();
    private List<Reply> lastFilled = List.of();
    private long term;
    private boolean sealing;
    private int replyLossPercent = 5;

    SimulatedCluster(
            ReplyChecker checker,
            DeterministicTasks tasks,
            SeededRandom random,
            History history,
            List<SimulatedReplica> replicas) {
        this.checker = checker;
        this.tasks = tasks;
        this.random = random;
        this.history = history;
        this.replicas = List.copyOf(replicas);
    }

    /** A command on its way, and who waits for its reply. */
    private record Proposal(Entry.Item item, Consumer<Reply> waiter) {}

    /** Proposals under one stamp. */
    private static final class Batch {
        final Entry entry;
        final List<Consumer<Reply>> waiters;
        boolean replicated;

        Batch(Entry entry, List<Consumer<Reply>> waiters) {
            this.entry = entry;
            this.waiters = waiters;
        }
    }

    /** The network and the leaders behave from now on. */
    void heal() {
        replyLossPercent = 0;
        replicas.forEach(replica -> replica.skewMillis = 0);
    }

    Optional<SimulatedReplica> leader() {
        return leader;
    }

    /** Takes a command, if anybody leads; the waiter may never hear of it. */
    void propose(Entry.Item item, Consumer<Reply> waiter) {
        if (leader.isEmpty()) {
            return;
        }
        waiting.add(new Proposal(item, waiter));
        if (!sealing) {
            sealing = true;
            tasks.after(random.below(4), this::seal);
        }
    }

    /** Asks the leader, if there is one. */
    void ask(Query query) {
        leader.ifPresent(replica -> {
            long clockMillis = tasks.nowMillis() + replica.skewMillis;
            String before = replica.store().read(StateDigest::of);
            Reply reply = replica.query(query, clockMillis);
            history.add("asked ", query, ": ", reply);
            Rule.Q11_BROWSE_NEUTRALITY.holds(
                    replica.store().read(StateDigest::of).equals(before), "to ask has changed rows: ", query);
            checker.asked(query, reply, clockMillis);
        });
    }

    /** The leader stops leading; of what it had in flight some is committed and some is not, and nobody is told. */
    void depose() {
        sealing = false;
        waiting.clear();
        boolean survives = true;
        while (!inFlight.isEmpty()) {
            Batch batch = inFlight.remove();
            survives &= random.percent(50);
            if (survives) {
                append(batch);
            }
        }
        leader = Optional.empty();
        tasks.after(50 + random.below(250), this::elect);
    }

    private void elect() {
        List<SimulatedReplica> candidates =
                replicas.stream().filter(SimulatedReplica::up).toList();
        if (leader.isPresent()) {
            return;
        }
        if (candidates.size() <= replicas.size() / 2) {
            tasks.after(100, this::elect);
            return;
        }
        SimulatedReplica elected = random.one(candidates);
        term++;
        log.append(term, Bytes.EMPTY);
        history.add("replica ", replicas.indexOf(elected), " leads term ", term);
        catchUp(elected);
        if (elected.appliedIndex() < log.lastIndex()) {
            tasks.after(100, this::elect);
            return;
        }
        leader = Optional.of(elected);
        checker.leads(term);
        long clockMillis = tasks.nowMillis() + elected.skewMillis;
        elected.levels(clockMillis).forEach(level -> checker.level(level, clockMillis));
        followLater();
    }

    private void seal() {
        if (!sealing || leader.isEmpty()) {
            return;
        }
        List<Proposal> taken = new ArrayList<>(waiting.subList(0, Math.min(ENTRY_ITEMS_MAX, waiting.size())));
        waiting.removeAll(taken);
        Entry entry = new Entry(
                tasks.nowMillis() + leader.get().skewMillis,
                taken.stream().map(Proposal::item).toList());
        Batch batch = new Batch(entry, taken.stream().map(Proposal::waiter).toList());
        inFlight.add(batch);
        tasks.after(1 + random.below(10), () -> {
            batch.replicated = true;
            commit();
        });
        sealing = !waiting.isEmpty();
        if (sealing) {
            tasks.after(1, this::seal);
        }
    }

    private void commit() {
        while (!inFlight.isEmpty() && inFlight.element().replicated && leader.isPresent()) {
            Batch batch = inFlight.remove();
            append(batch);
            catchUp(leader.get());
            List<Reply> replies = lastFilled;
            for (int i = 0; i < replies.size(); i++) {
                Reply reply = replies.get(i);
                Consumer<Reply> waiter = batch.waiters.get(i);
                if (!random.percent(replyLossPercent)) {
                    tasks.after(1 + random.below(5), () -> waiter.accept(reply));
                }
            }
            followLater();
        }
    }

    /** Commits an entry at once, as the leader. */
    List<Reply> commitNow(Entry entry) {
        append(new Batch(entry, List.of()));
        catchUp(leader.orElseThrow());
        return lastFilled;
    }

    private void append(Batch batch) {
        Slot slot = log.append(term, new Bytes(EntryCodec.encode(batch.entry)));
        history.add("committed ", slot.index(), " in term ", term, ": ", batch.entry);
    }

    private void followLater() {
        for (SimulatedReplica replica : replicas) {
            long delayMillis = random.percent(5) ? random.below(5_000) : random.below(50);
            tasks.after(delayMillis, () -> catchUp(replica));
        }
    }

    /** Applies what is committed; takes a snapshot from another replica when the log has not all of it. */
    void catchUp(SimulatedReplica replica) {
        if (!replica.up()) {
            return;
        }
        if (replica.appliedIndex() < log.purgedIndex()) {
            Optional<SimulatedReplica> source = replicas.stream()
                    .filter(other -> other.up() && other.appliedIndex() >= log.purgedIndex())
                    .findFirst();
            if (source.isEmpty()) {
                return;
            }
            history.add("replica ", replicas.indexOf(replica), " gets a snapshot");
            replica.install(source.get());
        }
        for (long index = replica.appliedIndex() + 1; index <= log.lastIndex(); index++) {
            apply(replica, log.read(index));
        }
    }

    private void apply(SimulatedReplica replica, Slot slot) {
        if (slot.isOwnNote()) {
            replica.skip(slot);
        } else {
            SimulatedReplica.Applied applied = replica.apply(slot);
            Optional<ApplyResult> first = Optional.ofNullable(results.putIfAbsent(slot.index(), applied.result()));
            if (first.isPresent()) {
                same(applied.result(), first.get(), slot);
            } else {
                history.add("applied ", slot.index(), ": ", applied.filled());
                lastFilled = applied.filled();
                if (slot.index() % entriesPerSizeCheck == 0) {
                    replica.checkSizes();
                }
                checker.applied(
                        EntryCodec.decode(new Bytes(slot.bytes().array())),
                        applied.result(),
                        applied.filled(),
                        replica.store());
            }
        }
        if (slot.index() % (entriesPerSizeCheck * SIZE_CHECKS_PER_DIGEST) == 0) {
            String digest = replica.store().read(StateDigest::of);
            same(
                    digest,
                    Optional.ofNullable(digests.putIfAbsent(slot.index(), digest))
                            .orElse(digest),
                    slot);
        }
    }

    private static void same(Object one, Object other, Slot slot) {
        Rule.C2_REPLICAS_EQUAL.holds(one.equals(other), "at ", slot.index(), " ", one, " is not ", other);
    }
}
