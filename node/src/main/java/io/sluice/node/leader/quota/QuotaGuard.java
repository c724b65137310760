package io.sluice.node.leader.quota;

import io.sluice.node.cluster.peer.ForwardedCommand;
import io.sluice.node.cluster.routing.LocalTablets;
import io.sluice.node.command.CatalogQuery;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.command.Command;
import io.sluice.node.command.Query;
import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.command.ScheduleCommand;
import io.sluice.node.command.StreamCommand;
import io.sluice.node.command.TopicCommand;
import io.sluice.node.leader.LeaderConfirmations;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.quota.AccountState;
import io.sluice.node.raft.api.Tablets;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * At the leader of each tablet, refuses the writes of accounts that are over their quota on bytes. That state lives in
 * the catalog, so it cannot be a rule of the tablet's log. A retry of a call that was applied gets its stored reply.
 *
 * <p>At the catalog's leader it also has the {@link UsageDuty} answer the questions about usage.
 */
public final class QuotaGuard implements LocalTablets {
    private final LocalTablets leader;
    private final Tablets tablets;
    private final Function<ResourceId, Optional<AccountState>> owners;
    private final UsageDuty usage;
    private final Refusals refusals;

    public QuotaGuard(
            LocalTablets leader,
            Tablets tablets,
            Function<ResourceId, Optional<AccountState>> owners,
            UsageDuty usage,
            Refusals refusals) {
        this.leader = leader;
        this.tablets = tablets;
        this.owners = owners;
        this.usage = usage;
        this.refusals = refusals;
    }

    @Override
    public boolean leads(TabletId tablet) {
        return leader.leads(tablet);
    }

    @Override
    public CompletableFuture<Reply> execute(TabletId tablet, ForwardedCommand call) {
        if (!call.command().addsData() && !tablet.equals(TabletId.CATALOG)) {
            return leader.execute(tablet, call);
        }
        CompletableFuture<Reply> reply = writtenResource(call.command())
                .flatMap(owners)
                .filter(AccountState::isOverQuota)
                .filter(owner -> leader.leads(tablet) && !tablets.answered(tablet, call.requestId()))
                .map(owner -> refuseUnlessApplied(tablet, call, owner))
                .orElseGet(() -> leader.execute(tablet, call));
        var unused = reply.thenAccept(refusals::count);
        return reply;
    }

    /** Only a confirmed leader knows that no other has applied the call. */
    private CompletableFuture<Reply> refuseUnlessApplied(TabletId tablet, ForwardedCommand call, AccountState owner) {
        return leader.query(tablet, LeaderConfirmations.EMPTY_READ)
                .thenCompose(confirmed -> tablets.answered(tablet, call.requestId())
                        ? leader.execute(tablet, call)
                        : CompletableFuture.completedFuture(refusal(owner)));
    }

    @Override
    public CompletableFuture<Reply> query(TabletId tablet, Query query) {
        CompletableFuture<Reply> reply = leader.query(tablet, query);
        return query instanceof CatalogQuery.GetUsage asked
                ? reply.thenCompose(rows -> usage.answer(asked, (CatalogReply.Usage) rows))
                : reply;
    }

    /** The resource that a user's command adds bytes to. What the cluster has acknowledged already may move on. */
    private static Optional<ResourceId> writtenResource(Command command) {
        if (command instanceof QueueCommand.Send send && !send.ignoresLimits()) {
            return Optional.of(send.queue());
        } else if (command instanceof ScheduleCommand.Schedule schedule) {
            return Optional.of(schedule.queue());
        } else if (command instanceof TopicCommand.Publish publish && !publish.ignoresLimits()) {
            return Optional.of(publish.topic());
        } else if (command instanceof TopicCommand.SendDirect direct) {
            return Optional.of(direct.topic());
        } else if (command instanceof StreamCommand.Put put) {
            return Optional.of(put.stream());
        } else if (command instanceof StreamCommand.Stage stage) {
            return Optional.of(stage.stream());
        }
        return Optional.empty();
    }

    /** Outputs are refused with this before they reach the leader, each without the others of its command. */
    public static Reply.Rejected refusal(AccountState owner) {
        return new Reply.Rejected(
                RejectionCode.BYTES_QUOTA_REACHED,
                "Account " + owner.id() + " has reached its quota of "
                        + owner.quota().bytes().orElseThrow() + " stored bytes. Writes resume when it stores less than "
                        + UsageDuty.RESUME_PERCENT + " % of that.");
    }
}
