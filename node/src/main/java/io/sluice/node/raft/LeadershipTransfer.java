package io.sluice.node.raft;

import io.sluice.node.command.Command;
import io.sluice.node.command.TabletCommand;
import io.sluice.node.command.codec.EntryCodec;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.PeerId;
import io.sluice.node.model.RequestId;
import io.sluice.node.raft.api.ProposeFailure;
import io.sluice.node.raft.log.Follower;
import io.sluice.node.raft.propose.Failures;
import io.sluice.node.raft.propose.LogSubmit;
import io.sluice.node.raft.ratis.PendingTransfer;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServer.Division;

/**
 * Transfers a tablet's leadership to a follower. During a transfer Ratis accepts no commands, and a failing one lasts
 * {@link #TRANSFER_MILLIS}. So the transfer is requested only after the follower has confirmed the end of the log.
 */
final class LeadershipTransfer {
    /** Timeout of a transfer in Ratis. */
    private static final long TRANSFER_MILLIS = 3_000;

    /** How long a follower may take to confirm the end of the log. */
    private static final long CONFIRM_MILLIS = 1_000;

    private static final long CHECK_MILLIS = 10;
    private static final Executor LATER = CompletableFuture.delayedExecutor(CHECK_MILLIS, TimeUnit.MILLISECONDS);

    private final HostedTablet led;
    private final RaftServer server;
    private final Division division;
    private final LogSubmit submit;

    private LeadershipTransfer(HostedTablet led, RaftServer server, Division division, LogSubmit submit) {
        this.led = led;
        this.server = server;
        this.division = division;
        this.submit = submit;
    }

    /** Transfers leadership to a node; fails if that is impossible or takes too long. */
    static CompletableFuture<Void> to(NodeId node, HostedTablet led, RaftServer server, LogSubmit submit) {
        return of(led, server, submit)
                .map(transfer -> transfer.passTo(node))
                .orElseGet(() -> CompletableFuture.failedFuture(notLed(led)));
    }

    /**
     * Transfers leadership to an eligible follower that has answered lately: the one with the longest log, and of those
     * the one that was heard last.
     *
     * @param unfitNodes taken only if there is no other
     * @param avoidedNodes taken only before those
     */
    static CompletableFuture<Void> toNearest(
            HostedTablet led,
            RaftServer server,
            LogSubmit submit,
            Predicate<NodeId> eligible,
            Set<NodeId> unfitNodes,
            Set<NodeId> avoidedNodes) {
        Comparator<Follower> bestFirst = Comparator.<Follower, Boolean>comparing(
                        follower -> unfitNodes.contains(follower.node()))
                .thenComparing(follower -> avoidedNodes.contains(follower.node()))
                .thenComparing(Follower::match, Comparator.reverseOrder())
                .thenComparingLong(Follower::silentMillis);
        return of(led, server, submit)
                .flatMap(transfer -> transfer.nearest(eligible, bestFirst).map(transfer::passTo))
                .orElseGet(() -> CompletableFuture.failedFuture(notLed(led)));
    }

    /** Leaves out the followers that have been silent for much longer than another, because they may be down. */
    private Optional<NodeId> nearest(Predicate<NodeId> eligible, Comparator<Follower> bestFirst) {
        List<Follower> candidates = followers().stream()
                .filter(follower ->
                        eligible.test(follower.node()) && voter(follower.node()).isPresent())
                .toList();
        long silentMillisMin =
                candidates.stream().mapToLong(Follower::silentMillis).min().orElse(0);
        return candidates.stream()
                .filter(follower -> follower.silentMillis() < silentMillisMin + CONFIRM_MILLIS)
                .min(bestFirst)
                .map(Follower::node);
    }

    private static Optional<LeadershipTransfer> of(HostedTablet led, RaftServer server, LogSubmit submit) {
        return Optional.ofNullable(led.stateMachine().division())
                .filter(division -> led.leads() && division.getInfo().isLeader())
                .map(division -> new LeadershipTransfer(led, server, division, submit));
    }

    private static ProposeFailure notLed(HostedTablet tablet) {
        return ProposeFailure.notLeader("this node does not lead " + tablet.tablet(), tablet.leader());
    }

    private CompletableFuture<Void> passTo(NodeId node) {
        long deadlineNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(CONFIRM_MILLIS);
        return pass().thenCompose(passed -> confirm(node, end(), deadlineNanos))
                .thenCompose(confirmed -> transfer(node));
    }

    /**
     * Appends an entry that changes nothing. A leader learns a follower's position only from entries that it sends, and
     * it sends none to a follower that returned and lacks nothing. Without this entry an idle tablet could never be
     * transferred to that follower (Ratis 3.3.1: heartbeats leave {@code FollowerInfo.getMatchIndex} at -1). The
     * transfer goes on even if the entry is refused.
     */
    private CompletableFuture<Boolean> pass() {
        Command pass = new TabletCommand.NoOp();
        return led.propose(RequestId.NONE, pass, EntryCodec.encodeItem(RequestId.NONE, pass))
                .orTimeout(CONFIRM_MILLIS, TimeUnit.MILLISECONDS)
                .handle((reply, failure) -> failure == null);
    }

    private long end() {
        return division.getRaftLog().getNextIndex() - 1;
    }

    private CompletableFuture<Boolean> confirm(NodeId node, long end, long deadlineNanos) {
        OptionalLong match = followers().stream()
                .filter(follower -> follower.node().equals(node))
                .mapToLong(Follower::match)
                .findFirst();
        if (match.isPresent() && match.getAsLong() >= end) {
            return CompletableFuture.completedFuture(true);
        }
        if (match.isEmpty() || System.nanoTime() - deadlineNanos >= 0) {
            return CompletableFuture.failedFuture(failure(node, "it has not confirmed the end of the log"));
        }
        return CompletableFuture.supplyAsync(() -> true, LATER).thenCompose(later -> confirm(node, end, deadlineNanos));
    }

    private CompletableFuture<Void> transfer(NodeId node) {
        Optional<RaftPeerId> peer = voter(node);
        if (peer.isEmpty()) {
            return CompletableFuture.failedFuture(failure(node, "it does not vote"));
        }
        TransferLeadershipRequest request = new TransferLeadershipRequest(
                submit.clientId(), server.getId(), led.group(), submit.nextCallId(), peer.get(), TRANSFER_MILLIS);
        CompletableFuture<RaftClientReply> answer;
        try {
            answer = server.transferLeadershipAsync(request);
        } catch (IOException | RuntimeException e) {
            answer = CompletableFuture.failedFuture(e);
        }
        return answer.whenComplete((reply, thrown) -> PendingTransfer.clear(division, request))
                .handle(Failures::cause)
                .thenCompose(cause -> cause == null
                        ? CompletableFuture.allOf()
                        : CompletableFuture.failedFuture(failure(node, Failures.text(cause))));
    }

    private Optional<RaftPeerId> voter(NodeId node) {
        return division.getRaftConf().getCurrentPeers().stream()
                .map(RaftPeer::getId)
                .filter(id -> PeerId.parse(id.toString()).node().equals(node))
                .findFirst();
    }

    private ProposeFailure failure(NodeId node, String reason) {
        return ProposeFailure.unknown("cannot transfer " + led.tablet() + " to " + node + ": " + reason);
    }

    private List<Follower> followers() {
        return Follower.of(division.getInfo());
    }
}
