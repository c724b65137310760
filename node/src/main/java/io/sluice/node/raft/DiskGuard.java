package io.sluice.node.raft;

import io.sluice.node.command.CatalogCommand;
import io.sluice.node.command.CatalogQuery;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.command.Command;
import io.sluice.node.command.Query;
import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.QueueQuery;
import io.sluice.node.command.QueueReply;
import io.sluice.node.command.Reply;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.RequestId;
import io.sluice.node.raft.api.ProposeFailure;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Refuses commands that add data while disks are nearly full. All others pass, because freeing space also needs the
 * log. Creating a queue that already exists passes too: programs that drain a queue often begin with CreateQueue. A
 * retry of a request that was already applied gets its stored reply.
 */
final class DiskGuard {
    private final FreeSpace space;
    private final Supplier<List<NodeId>> voters;
    private final Function<Query, Optional<Reply>> rows;
    private final Predicate<RequestId> answered;

    /**
     * Creates the guard of one tablet.
     *
     * @param rows answers queries from this node's replica
     * @param answered whether the reply to a request is stored
     */
    DiskGuard(
            FreeSpace space,
            Supplier<List<NodeId>> voters,
            Function<Query, Optional<Reply>> rows,
            Predicate<RequestId> answered) {
        this.space = space;
        this.voters = voters;
        this.rows = rows;
        this.answered = answered;
    }

    boolean isDiskLow() {
        return space.isLow();
    }

    /** Why a command cannot be proposed now; empty if it can. */
    Optional<ProposeFailure> refusal(RequestId requestId, Command command) {
        if (!command.addsData()) {
            return Optional.empty();
        }
        Optional<ProposeFailure> refusal = space.fullMajority(voters)
                .map(full -> ProposeFailure.diskFull("the disks of " + full
                        + " are nearly full; messages can be received and deleted, and queues purged and deleted"))
                // Callers retry, and by then another node leads.
                .or(() -> space.isLow()
                        ? Optional.of(ProposeFailure.notLeader(
                                "the disk of this node is nearly full, and it gives the lead away", Optional.empty()))
                        : Optional.empty());
        return refusal.filter(any -> !exists(command) && !isAnswered(requestId));
    }

    private boolean exists(Command command) {
        if (command instanceof CatalogCommand.Reserve reserve) {
            return rows.apply(new CatalogQuery.Locate(reserve.name()))
                    .filter(CatalogReply.Placed.class::isInstance)
                    .isPresent();
        }
        return command instanceof QueueCommand.Create create
                && rows.apply(new QueueQuery.Peek(create.queue()))
                        .filter(reply -> reply instanceof QueueReply.Readiness readiness && readiness.exists())
                        .isPresent();
    }

    private boolean isAnswered(RequestId requestId) {
        return !requestId.equals(RequestId.NONE) && answered.test(requestId);
    }
}
