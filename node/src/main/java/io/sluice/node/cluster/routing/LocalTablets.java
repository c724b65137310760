package io.sluice.node.cluster.routing;

import io.sluice.node.cluster.peer.ForwardedCommand;
import io.sluice.node.command.Query;
import io.sluice.node.command.Reply;
import io.sluice.node.model.TabletId;
import java.util.concurrent.CompletableFuture;

/**
 * Executes calls on tablets that this node leads; long polls wait here. Futures fail only with {@code ProposeFailure}.
 */
public interface LocalTablets {
    /** True if this node leads the tablet and is ready to serve it. */
    boolean leads(TabletId tablet);

    CompletableFuture<Reply> execute(TabletId tablet, ForwardedCommand call);

    CompletableFuture<Reply> query(TabletId tablet, Query query);
}
