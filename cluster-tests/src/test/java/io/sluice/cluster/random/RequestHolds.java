package io.sluice.cluster.random;

import io.sluice.cluster.harness.StopSignal;
import io.sluice.cluster.random.RaftRequest.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Predicate;

/**
 * Holds back single requests and replies by their kind, and releases them together when their receiver is about to
 * change its term or role. Random delays seldom bring two requests to a replica within the same few milliseconds; this
 * does so at each election, in a random order. Pings pass, so no connection ends. Thread-safe.
 */
final class RequestHolds implements AutoCloseable {
    /** Enough that most leaders lose their followers. */
    private static final int LEADER_REQUESTS_HELD_PERCENT = 92;

    private static final int PRE_VOTES_HELD_PERCENT = 35;
    private static final int REPLIES_HELD_PERCENT = 10;
    private static final int RELEASED_PERCENT = 65;

    /** So long a request for a vote can wait, while its receiver becomes a candidate too. */
    private static final int RELEASE_MILLIS_MAX = 400;

    private static final int GAP_MILLIS_MAX = 20;

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Map<Lane, Boolean> holding = new HashMap<>();
    private final Map<Lane, List<Runnable>> held = new LinkedHashMap<>();
    private final Map<Receiver, Long> terms = new HashMap<>();
    private Random random = new Random(0);
    private boolean active;
    private long released;

    private record Receiver(int tablet, String id) {}

    /** The frames that share their fate, and stay in their order. */
    private record Lane(Receiver receiver, String sender, Kind kind, boolean isReply) {}

    /** Draws anew which lanes are held. */
    synchronized void begin(long seed) {
        random = new Random(seed);
        holding.clear();
        active = true;
    }

    /** Releases all that is held, and holds nothing more. */
    synchronized void end() {
        active = false;
        release(lane -> true, 0);
    }

    /** How many frames were held and released. */
    synchronized long released() {
        return released;
    }

    void carryRequest(RaftRequest request, Runnable deliver) {
        if (!holdRequest(request, deliver)) {
            deliver.run();
        }
    }

    void carryReply(RaftRequest request, Runnable deliver) {
        Lane lane = new Lane(new Receiver(request.tablet(), request.from()), request.to(), request.kind(), true);
        if (!hold(lane, REPLIES_HELD_PERCENT, deliver)) {
            deliver.run();
        }
    }

    private synchronized boolean holdRequest(RaftRequest request, Runnable deliver) {
        Receiver receiver = new Receiver(request.tablet(), request.to());
        boolean newTerm = request.kind() != Kind.PRE_VOTE && request.term() > terms.getOrDefault(receiver, 0L);
        if (newTerm) {
            terms.put(receiver, request.term());
        }
        Lane lane = new Lane(receiver, request.from(), request.kind(), false);
        boolean changesReceiver = newTerm || request.kind() == Kind.VOTE || request.kind() == Kind.START_ELECTION;
        int percent = request.isFromLeader() ? LEADER_REQUESTS_HELD_PERCENT : PRE_VOTES_HELD_PERCENT;
        if (active && changesReceiver) {
            held.computeIfAbsent(lane, none -> new ArrayList<>()).add(deliver);
            releaseSome(receiver, lane::equals);
            return true;
        }
        if (active && request.kind() == Kind.PRE_VOTE && random.nextInt(8) == 0) {
            releaseSome(new Receiver(request.tablet(), request.from()), none -> false); // it has become a candidate
        }
        return hold(lane, percent, deliver);
    }

    private synchronized boolean hold(Lane lane, int percent, Runnable deliver) {
        return active
                && holding.computeIfAbsent(lane, none -> random.nextInt(100) < percent)
                && held.computeIfAbsent(lane, none -> new ArrayList<>()).add(deliver);
    }

    private void releaseSome(Receiver receiver, Predicate<Lane> always) {
        release(
                lane -> always.test(lane) || (lane.receiver.equals(receiver) && random.nextInt(100) < RELEASED_PERCENT),
                random.nextInt(RELEASE_MILLIS_MAX));
    }

    private void release(Predicate<Lane> which, int afterMillis) {
        List<Lane> lanes = new ArrayList<>(held.keySet().stream().filter(which).toList());
        Collections.shuffle(lanes, random);
        Map<Receiver, Integer> dueMillis = new HashMap<>();
        for (Lane lane : lanes) {
            int due = afterMillis + dueMillis.merge(lane.receiver, random.nextInt(GAP_MILLIS_MAX), Integer::sum);
            List<Runnable> frames = List.copyOf(held.getOrDefault(lane, List.of()));
            held.remove(lane);
            released += frames.size();
            // A thread for each lane, because a stalled connection blocks it.
            threads.execute(() -> {
                new StopSignal().within(Duration.ofMillis(due));
                frames.forEach(Runnable::run);
            });
        }
    }

    @Override
    public synchronized void close() {
        active = false;
        threads.shutdownNow();
    }
}
