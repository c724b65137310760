package io.sluice.node.cluster.placement;

import io.sluice.node.cluster.Administration.Refusal;
import io.sluice.node.cluster.peer.ForwardedCommand;
import io.sluice.node.cluster.routing.LocalTablets;
import io.sluice.node.command.Command;
import io.sluice.node.command.Query;
import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.model.Limits;
import io.sluice.node.model.TabletId;
import io.sluice.node.raft.api.ProposeFailure;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.LinkedBlockingQueue;

/** On the catalog's leader, holds the commands that need spare tablets while it adds those, and then repeats them. */
public final class SpareTablets implements LocalTablets {
    private final LocalTablets leader;
    private final DedicatedQuota quota;
    private final Runnable refusedByQuota;
    private final Queue<Waiting> waiting = new LinkedBlockingQueue<>(2 * Limits.TABLETS_MAX);

    private record Waiting(ForwardedCommand call, CompletableFuture<Reply> reply) {}

    /**
     * @param tabletsPerAccount those of an account whose quota has no value for them
     * @param refusedByQuota told of each command that a quota refuses
     */
    public SpareTablets(LocalTablets leader, int tabletsPerAccount, Runnable refusedByQuota) {
        this.quota = new DedicatedQuota(query -> leader.query(TabletId.CATALOG, query), tabletsPerAccount);
        this.refusedByQuota = refusedByQuota;
        this.leader = leader;
    }

    @Override
    public boolean leads(TabletId tablet) {
        return leader.leads(tablet);
    }

    @Override
    public CompletableFuture<Reply> query(TabletId tablet, Query query) {
        return leader.query(tablet, query);
    }

    @Override
    public CompletableFuture<Reply> execute(TabletId tablet, ForwardedCommand call) {
        return call.command().takesSpareTablets()
                ? quota.limits(call.command()).thenCompose(limited -> limited ? hold(call) : tryAtOnce(tablet, call))
                : leader.execute(tablet, call);
    }

    private CompletableFuture<Reply> tryAtOnce(TabletId tablet, ForwardedCommand call) {
        return leader.execute(tablet, call)
                .thenCompose(reply -> needed(reply) == 0 ? CompletableFuture.completedFuture(reply) : hold(call));
    }

    private CompletableFuture<Reply> hold(ForwardedCommand call) {
        Waiting held = new Waiting(call, new CompletableFuture<>());
        if (!waiting.offer(held)) {
            return CompletableFuture.failedFuture(
                    ProposeFailure.overloaded("too many calls wait for dedicated tablets"));
        }
        return held.reply;
    }

    /** Runs one round; blocks. Equal commands count once, because they are for one resource. */
    public void round(PlacementAdministration administration) {
        Map<Command, Integer> demand = new HashMap<>();
        for (Waiting held : waiting) {
            try {
                retry(held, demand, administration);
            } catch (CompletionException e) {
                if (e.getCause() instanceof Refusal refusal) {
                    held.reply.complete(new Reply.Rejected(
                            RejectionCode.LIMIT_REACHED,
                            "No dedicated tablet is available: " + refusal.getMessage() + "."));
                } else {
                    held.reply.completeExceptionally(e);
                }
            }
            if (held.reply.isDone()) {
                demand.remove(held.call.command());
            }
        }
        waiting.removeIf(held -> held.reply.isDone());
    }

    private void retry(Waiting held, Map<Command, Integer> demand, PlacementAdministration administration) {
        if (System.nanoTime() - held.call.deadlineNanos() > 0) {
            held.reply.completeExceptionally(ProposeFailure.timedOut("the dedicated tablets are still being created"));
            return;
        }
        Optional<Reply> refusal = quota.refusal(held.call.command());
        if (refusal.isPresent()) {
            refusedByQuota.run();
            held.reply.complete(refusal.get());
            return;
        }
        Reply reply = leader.execute(TabletId.CATALOG, held.call).join();
        if (needed(reply) == 0) {
            held.reply.complete(reply);
            return;
        }
        demand.put(held.call.command(), needed(reply));
        administration
                .provideSpares(
                        demand.values().stream().mapToInt(Integer::intValue).sum(), held.call.deadlineNanos())
                .join();
    }

    private static int needed(Reply reply) {
        return reply instanceof Reply.Rejected rejected && rejected.code() == RejectionCode.SPARE_TABLETS_NEEDED
                ? Integer.parseInt(rejected.detail())
                : 0;
    }
}
