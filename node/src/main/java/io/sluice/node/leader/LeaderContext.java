package io.sluice.node.leader;

import io.netty.util.Timer;
import io.sluice.node.cluster.peer.ForwardedCommand;
import io.sluice.node.cluster.routing.Router;
import io.sluice.node.command.Command;
import io.sluice.node.command.Query;
import io.sluice.node.command.Reply;
import io.sluice.node.command.codec.EntryCodec;
import io.sluice.node.model.RequestId;
import io.sluice.node.model.TabletId;
import io.sluice.node.raft.api.Tablets;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * What the duties of one tablet work with.
 *
 * @param term in which this node leads the tablet
 * @param executor runs work that reads rows, which must not block the callback threads of the Raft layer
 */
public record LeaderContext(
        TabletId tablet, long term, Tablets tablets, Supplier<Router> router, Timer timer, Executor executor) {
    public long logMillis() {
        return tablets.logMillis(tablet);
    }

    /** Proposes an idempotent command to the tablet. */
    public CompletableFuture<Reply> propose(Command command) {
        return tablets.propose(tablet, RequestId.NONE, command, EntryCodec.encodeItem(RequestId.NONE, command));
    }

    /** Proposes the command of a caller. */
    public CompletableFuture<Reply> propose(ForwardedCommand call) {
        return tablets.propose(
                tablet, call.requestId(), call.command(), call.encodedItem().array());
    }

    /** Reads this node's replica; empty if the reply is of another type. */
    public <R extends Reply> Optional<R> read(Query query, Class<R> type) {
        return tablets.queryStale(tablet, query, type);
    }
}
