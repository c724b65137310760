package io.sluice.cluster.random;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Checks Raft's safety rules at each request, each reply and each applied entry of all replicas. No rule depends on the
 * order in which it learns of them, because they come over different connections. Thread-safe.
 */
final class RaftInvariants {
    private static final int VIOLATIONS_MAX = 20;

    private final Map<Integer, NavigableMap<Long, Leader>> leadersByTablet = new HashMap<>();
    private final Map<Replica, Voter> voters = new HashMap<>();
    private final Map<Slot, Applied> applied = new HashMap<>();
    private final Set<String> violations = new LinkedHashSet<>();
    private long acknowledgements;
    private long votes;
    private long comparisons;

    private record Replica(int tablet, String id) {}

    private record Slot(String group, long index) {}

    private record Applied(String node, String entry) {}

    /** What the requests of one term have shown of its leader's log. */
    private static final class Leader {
        final String id;
        final NavigableMap<Long, LogPosition> entriesByIndex = new TreeMap<>();
        LogPosition committed = new LogPosition(0, -1);

        Leader(String id) {
            this.id = id;
        }
    }

    /** By term: the vote of a replica, and the last of that term's entries that it has acknowledged in it. */
    private record Voter(NavigableMap<Long, RaftRequest> votes, NavigableMap<Long, LogPosition> acknowledged) {}

    /** A replica has sent a request, whether or not it arrives. */
    synchronized void sent(RaftRequest request) {
        if (!request.isFromLeader()) {
            return;
        }
        NavigableMap<Long, Leader> leaders = leadersByTablet.computeIfAbsent(request.tablet(), none -> new TreeMap<>());
        Leader leader = leaders.computeIfAbsent(request.term(), none -> new Leader(request.from()));
        if (!leader.id.equals(request.from())) {
            violate("t%d has two leaders in term %d: %s and %s"
                    .formatted(request.tablet(), request.term(), leader.id, request.from()));
            return;
        }
        for (LogPosition entry : request.entries()) {
            if (!entry.equals(leader.entriesByIndex.put(entry.index(), entry))) {
                leaders.headMap(request.term(), true)
                        .values()
                        .forEach(earlier -> requireCommitted(request.tablet(), earlier.committed, leader, entry));
            }
        }
        var committed = leader.entriesByIndex.floorEntry(request.commitIndex());
        if (committed != null && committed.getKey() > leader.committed.index()) {
            leader.committed = committed.getValue();
            leaders.tailMap(request.term(), false)
                    .values()
                    .forEach(later -> requireCommitted(request.tablet(), leader.committed, later));
        }
    }

    /** A replica has granted a vote, or has acknowledged the entries of an append. */
    synchronized void accepted(RaftRequest request) {
        Voter voter = voters.computeIfAbsent(
                new Replica(request.tablet(), request.to()), none -> new Voter(new TreeMap<>(), new TreeMap<>()));
        if (request.kind() == RaftRequest.Kind.VOTE) {
            votes++;
            RaftRequest before = voter.votes.putIfAbsent(request.term(), request);
            if (before != null && !before.from().equals(request.from())) {
                violate("%s voted twice in term %d of t%d: for %s and %s"
                        .formatted(request.to(), request.term(), request.tablet(), before.from(), request.from()));
            }
            voter.acknowledged.headMap(request.term()).values().forEach(entry -> requireEntry(request, entry));
        } else if (request.lastEntry().term() == request.term()) {
            // Only an entry of the leader's own term can be committed by counting acknowledgements.
            acknowledgements++;
            voter.acknowledged.merge(
                    request.term(), request.lastEntry(), (one, other) -> one.compareTo(other) > 0 ? one : other);
            voter.votes
                    .tailMap(request.term(), false)
                    .values()
                    .forEach(vote -> requireEntry(vote, request.lastEntry()));
        }
    }

    /** A replica is about to apply an entry, whose text tells it from any other. */
    synchronized void applying(String node, String group, long index, String entry) {
        Applied first = applied.putIfAbsent(new Slot(group, index), new Applied(node, entry));
        if (first != null) {
            comparisons++;
            if (!first.entry.equals(entry)) {
                violate("in %s, %s applied %s, but %s applied %s"
                        .formatted(group, first.node, first.entry, node, entry));
            }
        }
    }

    synchronized List<String> violations() {
        return List.copyOf(violations);
    }

    /** The kinds of step that were never seen, so that a changed frame or line does not end a check in silence. */
    synchronized List<String> unchecked() {
        List<String> unchecked = new ArrayList<>();
        Map.of("votes", votes, "acknowledgements", acknowledgements, "applied entries", comparisons)
                .forEach((steps, count) -> {
                    if (count == 0) {
                        unchecked.add(steps);
                    }
                });
        return unchecked;
    }

    @Override
    public synchronized String toString() {
        return "checked %d terms, %d votes, %d acknowledgements and %d applied entries"
                .formatted(
                        leadersByTablet.values().stream().mapToInt(Map::size).sum(),
                        votes,
                        acknowledgements,
                        comparisons);
    }

    /** A replica that had the entry before its vote would have refused. So it acknowledged for an ended term. */
    private void requireEntry(RaftRequest vote, LogPosition acknowledged) {
        if (vote.lastEntry().compareTo(acknowledged) < 0) {
            violate("%s acknowledged %s of t%d, although it voted in term %d for %s, whose log ended at %s"
                    .formatted(vote.to(), acknowledged, vote.tablet(), vote.term(), vote.from(), vote.lastEntry()));
        }
    }

    private void requireCommitted(int tablet, LogPosition committed, Leader later) {
        Stream.concat(
                        Stream.ofNullable(later.entriesByIndex.floorEntry(committed.index())),
                        Stream.ofNullable(later.entriesByIndex.ceilingEntry(committed.index())))
                .forEach(entry -> requireCommitted(tablet, committed, later, entry.getValue()));
    }

    private void requireCommitted(int tablet, LogPosition committed, Leader later, LogPosition entry) {
        if (!entry.fits(committed)) {
            violate("%s of t%d was committed, but the later leader %s has %s"
                    .formatted(committed, tablet, later.id, entry));
        }
    }

    private void violate(String violation) {
        if (violations.size() < VIOLATIONS_MAX) {
            violations.add(violation);
        }
    }
}
