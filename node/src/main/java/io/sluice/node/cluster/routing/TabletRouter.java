package io.sluice.node.cluster.routing;

import io.netty.util.Timeout;
import io.netty.util.Timer;
import io.sluice.node.cluster.peer.Failures;
import io.sluice.node.cluster.peer.ForwardedCommand;
import io.sluice.node.cluster.peer.Members;
import io.sluice.node.cluster.peer.PeerChannels;
import io.sluice.node.cluster.peer.Reachability;
import io.sluice.node.command.CatalogQuery;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.command.Command;
import io.sluice.node.command.Query;
import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.command.codec.EntryCodec;
import io.sluice.node.model.Backoff;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.Format;
import io.sluice.node.model.Limits;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.RequestId;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.catalog.KnownTablet;
import io.sluice.node.model.catalog.ReplicaSet;
import io.sluice.node.model.quota.AccountState;
import io.sluice.node.raft.api.ProposeFailure;
import io.sluice.node.raft.api.Tablets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Routes calls to the leader of their tablet. It is known from this node's replica, or else from other nodes. If
 * that knowledge is outdated or there is no leader, the call is retried after a short pause with the same request id
 * until its deadline. If this node cannot reach the leader, the call fails earlier, because other nodes may still reach
 * it. A call for a relocating queue waits for it, and follows it.
 */
public final class TabletRouter implements Router {
    private static final Backoff BACKOFF = Backoff.doubling(10, 200);
    private static final Backoff RELOCATION_BACKOFF = Backoff.doubling(2, 50);
    private static final long RETRY_MILLIS = 500;
    private static final String AWAITING_LEADER = "its leader has not responded";

    private static final long LEADERLESS_NANOS_MIN = TimeUnit.SECONDS.toNanos(5);

    /** Ratis takes up to two timeouts to miss the leader, and a split vote takes one more. */
    private static final int TIMEOUTS_PER_ELECTION = 3;

    /** A command ends while its reply is still kept, because a later retry could execute it twice. */
    private static final long COMMAND_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(Limits.REPLY_KEPT_MILLIS - 10_000);

    /** An attempt at a reachable leader that lasts this long was held by it, as long polls are. */
    private static final long LONG_ATTEMPT_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private final Members members;
    private final Tablets tablets;
    private final LocalTablets local;
    private final PeerChannels channels;
    private final CatalogCache catalog;
    private final Reachability reachability;
    private final Timer timer;
    private final TabletOutages outages = new TabletOutages();

    /** Longer than an election. If no leader is reachable for this long, the caller should try another node. */
    private final long leaderlessNanos;

    /**
     * @param timer ends calls at their deadline
     */
    public TabletRouter(
            Members members,
            Tablets tablets,
            LocalTablets local,
            PeerChannels channels,
            CatalogCache catalog,
            Reachability reachability,
            Timer timer,
            Duration electionTimeoutMax) {
        this.members = members;
        this.tablets = tablets;
        this.local = local;
        this.channels = channels;
        this.catalog = catalog;
        this.reachability = reachability;
        this.timer = timer;
        this.leaderlessNanos = Math.max(LEADERLESS_NANOS_MIN, TIMEOUTS_PER_ELECTION * electionTimeoutMax.toNanos());
    }

    @Override
    public CompletableFuture<Reply> execute(
            TabletId tablet, RequestId requestId, Command command, long deadlineNanos, OptionalLong waitMillis) {
        return poll(tablet, requestId, command, deadlineNanos, waitMillis, new CompletableFuture<>());
    }

    @Override
    public CompletableFuture<Reply> poll(
            TabletId tablet,
            RequestId requestId,
            Command command,
            long callDeadlineNanos,
            OptionalLong waitMillis,
            CompletableFuture<Void> endWait) {

        if (!isUnderstood(tablet, command.formatMin())) {
            return laterFormat(tablet, command.formatMin());
        }
        Bytes item = new Bytes(EntryCodec.encodeItem(requestId, command));
        long begunNanos = System.nanoTime();
        long deadlineNanos = begunNanos + Math.min(callDeadlineNanos - begunNanos, COMMAND_NANOS_MAX);
        Attempt attempt = new Attempt(tablet, command.addressee(), command.formatMin(), deadlineNanos, (at, leader) -> {
            long spentMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begunNanos);
            OptionalLong waitLeft = waitMillis.isPresent()
                    ? OptionalLong.of(Math.max(0, waitMillis.getAsLong() - spentMillis))
                    : OptionalLong.empty();
            ForwardedCommand call = new ForwardedCommand(requestId, command, item, deadlineNanos, waitLeft, endWait);
            return leader.equals(members.self())
                    ? local.execute(at, call)
                    : channels.to(leader).execute(at, call);
        });
        if (command.polledResource().isPresent()) {
            attempt.unheard =
                    Optional.of(new AbandonedPoll(endWait, reply -> undo(tablet, requestId, command, reply, true)));
        }
        attempt.start();
        return attempt.result;
    }

    @Override
    public CompletableFuture<Reply> query(TabletId tablet, Query query, long deadlineNanos) {
        if (!isUnderstood(tablet, query.formatMin())) {
            return laterFormat(tablet, query.formatMin());
        }
        Attempt attempt = new Attempt(
                tablet,
                query.addressee(),
                query.formatMin(),
                deadlineNanos,
                (at, leader) -> leader.equals(members.self())
                        ? local.query(at, query)
                        : channels.to(leader).query(at, query, deadlineNanos));
        attempt.start();
        return attempt.result;
    }

    /**
     * A node can keep its leaderships while it answers no call, because Raft has connections and threads of its own.
     */
    @Override
    public CompletableFuture<Reply> describeForReport(long deadlineNanos) {
        boolean leaderIsSilent = !reachability.cutOff()
                && leaderOf(TabletId.CATALOG)
                        .filter(leader -> !reachability.reached().contains(leader))
                        .isPresent();
        Optional<CatalogReply.Cluster> own = leaderIsSilent ? catalog.cluster() : Optional.empty();
        return own.isPresent()
                ? CompletableFuture.completedFuture(own.get())
                : Router.super.describeForReport(deadlineNanos);
    }

    @Override
    public Optional<CatalogReply.Placed> known(ResourceName name) {
        return catalog.placed(name);
    }

    @Override
    public Optional<CatalogReply.Origin> origin() {
        return catalog.origin();
    }

    @Override
    public CatalogReply.IdMasks idMasks(ResourceId resource) {
        return catalog.idMasks(resource);
    }

    @Override
    public CompletableFuture<Reply> locate(ResourceName name, long deadlineNanos) {
        Optional<CatalogReply.Placed> known = known(name);
        return known.isPresent()
                ? CompletableFuture.completedFuture(known.get())
                : query(TabletId.CATALOG, new CatalogQuery.Locate(name), deadlineNanos);
    }

    @Override
    public TabletId decoyTablet(ResourceName name) {
        return catalog.cluster().map(cluster -> DecoyTablets.of(cluster, name)).orElse(TabletId.CATALOG);
    }

    @Override
    public int format(TabletId tablet) {
        int own = tablets.format(tablet);
        return own == Format.NEWEST ? own : Math.max(own, reachability.tablets().format(tablet));
    }

    @Override
    public Optional<NodeId> leaderOf(TabletId tablet) {
        if (tablets.leads(tablet)) {
            return Optional.of(members.self());
        }
        Optional<NodeId> leader = tablets.follows(tablet)
                ? tablets.leaderOf(tablet)
                : reachability.tablets().leaderOf(tablet);
        return leader.filter(members::hasAddress);
    }

    @Override
    public List<TabletId> leaderless() {
        Set<NodeId> reached = reachability.reached();
        return catalog.placement().sets().stream()
                .map(ReplicaSet::tablet)
                .filter(tablet -> leaderOf(tablet).filter(reached::contains).isEmpty())
                .toList();
    }

    @Override
    public List<TabletId> unavailable() {
        return outages.down();
    }

    /** Updates {@link #unavailable}; must be called about twice a second. */
    public void checkLeaders() {
        Set<TabletId> led = reachability.ledElsewhere();
        outages.observe(
                catalog.cluster().stream()
                        .flatMap(cluster -> cluster.tablets().stream())
                        .map(KnownTablet::tablet)
                        .filter(tablet -> !led.contains(tablet) && !tablets.leads(tablet))
                        .toList(),
                System.nanoTime());
    }

    /** A tablet gets the lowest served format and that of the catalog within a moment, and calls wait for that. */
    private boolean isUnderstood(TabletId tablet, int formatMin) {
        return formatMin <= Format.LOWEST_SERVED
                || formatMin <= format(tablet)
                || formatMin <= format(TabletId.CATALOG);
    }

    /** Fails without sending the call: a leader with an earlier release would end the stream and all calls on it. */
    private CompletableFuture<Reply> laterFormat(TabletId tablet, int formatMin) {
        return CompletableFuture.failedFuture(ProposeFailure.laterFormat(tablet, formatMin, format(tablet)));
    }

    /** Sends a call to a tablet's leader. */
    private interface Step {
        CompletableFuture<Reply> send(TabletId tablet, NodeId leader);
    }

    /**
     * How to end a long poll whose caller has gone.
     *
     * @param callerGone completed to inform the leader
     * @param undo receives the reply, which still arrives
     */
    private record AbandonedPoll(CompletableFuture<Void> callerGone, Consumer<Reply> undo) {}

    /** One call with its retries. */
    private final class Attempt {
        private volatile TabletId tablet;
        private final Optional<ResourceId> addressee;
        private final int formatMin;
        private final long deadlineNanos;
        private final Step step;
        private final CompletableFuture<Reply> result = new CompletableFuture<>();
        private volatile CompletableFuture<Reply> current = CompletableFuture.completedFuture(Reply.Done.DONE);
        private int failures;
        private int relocationReplies;
        private boolean hasFollowed;
        private long triedNanos;
        private long troubledNanos;
        private boolean retriedAtReachableLeader;
        private volatile String trouble = AWAITING_LEADER;
        /** Set before the start; empty for calls that are simply cancelled when their caller goes. */
        private Optional<AbandonedPoll> unheard = Optional.empty();

        Attempt(TabletId tablet, Optional<ResourceId> addressee, int formatMin, long deadlineNanos, Step step) {
            this.tablet = addressee.flatMap(catalog::tabletAfterRelocation).orElse(tablet);
            this.addressee = addressee;
            this.formatMin = formatMin;
            this.deadlineNanos = deadlineNanos;
            this.step = step;
        }

        void start() {
            Timeout deadline = timer.newTimeout(
                    timeout -> expire(), Math.max(1, deadlineNanos - System.nanoTime()), TimeUnit.NANOSECONDS);
            var unused = result.whenComplete((reply, failure) -> {
                deadline.cancel();
                if (result.isCancelled()) {
                    drop(current);
                }
            });
            tryOnce();
        }

        /**
         * Handles a cancelled call. A long poll is asked to end instead of being cancelled, because messages it has
         * received must be returned.
         */
        private void drop(CompletableFuture<Reply> attempt) {
            unheard.ifPresentOrElse(poll -> poll.callerGone().complete(null), () -> attempt.cancel(false));
        }

        private void expire() {
            if (result.completeExceptionally(
                    ProposeFailure.timedOut("no answer from " + tablet + " in time: " + trouble))) {
                current.cancel(false);
            }
        }

        private void tryOnce() {
            if (result.isDone()) {
                return;
            }
            // After a freeze of the process this can run before the deadline's timer; the caller has already given up.
            triedNanos = System.nanoTime();
            if (deadlineNanos - triedNanos <= 0) {
                expire();
                return;
            }
            Optional<NodeId> leader = leaderOf(tablet);
            retriedAtReachableLeader =
                    isRetry() && leader.filter(reachability.reached()::contains).isPresent();
            if (leader.isEmpty()) {
                pause("no leader is known");
                return;
            }
            if (formatMin > format(tablet)) {
                pause("its format is being raised");
                return;
            }
            trouble = AWAITING_LEADER;
            CompletableFuture<Reply> reply = step.send(tablet, leader.get());
            current = reply;
            if (!leader.get().equals(members.self())) {
                watch(leader.get(), reply);
            }
            var unused = reply.whenComplete((done, thrown) -> {
                if (done instanceof Reply.Rejected rejected && isOfRelocation(rejected)) {
                    follow(rejected);
                } else if (thrown == null) {
                    if (!result.complete(done) && result.isCancelled()) {
                        unheard.ifPresent(poll -> poll.undo().accept(done));
                    }
                } else if (!result.isDone()) {
                    failed(Failures.of(thrown));
                }
            });
            if (result.isCancelled()) {
                drop(reply);
            }
        }

        private static boolean isOfRelocation(Reply.Rejected rejected) {
            return rejected.code() == RejectionCode.RELOCATING || rejected.code() == RejectionCode.RELOCATED;
        }

        /** The command has changed nothing. One for several resources cannot follow, so its sender packs it anew. */
        private void follow(Reply.Rejected rejected) {
            trouble = "the queue is relocating";
            // A leader has answered, so the time without one begins again.
            failures = 0;
            if (rejected.code() == RejectionCode.RELOCATED) {
                if (addressee.isEmpty()) {
                    result.completeExceptionally(ProposeFailure.unknown("a queue has left " + tablet));
                    return;
                }
                catalog.noteRelocated(addressee.get());
                tablet = new TabletId(Integer.parseInt(rejected.detail()));
                // Follow the first redirect at once. Later ones back off, so that a redirect loop cannot spin.
                if (!hasFollowed) {
                    hasFollowed = true;
                    tryOnce();
                    return;
                }
            }
            long millis = RELOCATION_BACKOFF.millisAfter(++relocationReplies);
            var unused = timer.newTimeout(timeout -> tryOnce(), millis, TimeUnit.MILLISECONDS);
        }

        /** Checks periodically whether leadership has moved, because a frozen node does not report that it lost it. */
        private void watch(NodeId asked, CompletableFuture<Reply> reply) {
            Timeout check = timer.newTimeout(
                    timeout -> {
                        if (reply.isDone()) {
                            return;
                        }
                        Optional<NodeId> leader = leaderOf(tablet);
                        if (leader.isPresent() && !leader.get().equals(asked)) {
                            // Triggers the retry.
                            reply.completeExceptionally(ProposeFailure.unknown(asked + " no longer leads " + tablet));
                        } else {
                            watch(asked, reply);
                        }
                    },
                    RETRY_MILLIS,
                    TimeUnit.MILLISECONDS);
            var unused = reply.whenComplete((done, thrown) -> check.cancel());
        }

        private void failed(ProposeFailure failure) {
            failure.leader().ifPresent(leader -> reachability.tablets().redirect(tablet, leader));
            switch (failure.kind()) {
                case NOT_LEADER, UNKNOWN -> pause(String.valueOf(failure.getMessage()));
                case OVERLOADED, DISK_FULL, TIMED_OUT, NOT_UNDERSTOOD, CUT_OFF -> result.completeExceptionally(failure);
            }
        }

        private boolean isRetry() {
            return failures > 0;
        }

        private void pause(String why) {
            long nowNanos = System.nanoTime();
            // The time without a leader counts from the first failure, or from the last leader that held the call.
            long longAttemptNanos = retriedAtReachableLeader ? LONG_ATTEMPT_NANOS : leaderlessNanos;
            if (!isRetry() || nowNanos - triedNanos >= longAttemptNanos) {
                troubledNanos = nowNanos;
            }
            boolean cutOff = reachability.cutOff() && !reachability.wasPaused();
            if (cutOff || nowNanos - troubledNanos >= leaderlessNanos) {
                result.completeExceptionally(ProposeFailure.cutOff("this node cannot reach the leader of " + tablet
                        + "; it reaches " + reachability.reached() + ": " + why));
                return;
            }
            trouble = why;
            long millis = BACKOFF.millisAfter(++failures);
            var unused = timer.newTimeout(timeout -> tryOnce(), millis, TimeUnit.MILLISECONDS);
        }
    }

    @Override
    public Optional<AccountState> ownerOf(ResourceId resource) {
        return catalog.accounts().ownerOf(resource);
    }
}
