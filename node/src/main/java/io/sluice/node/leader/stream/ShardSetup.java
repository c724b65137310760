package io.sluice.node.leader.stream;

import io.sluice.node.cluster.routing.Futures;
import io.sluice.node.cluster.routing.Router;
import io.sluice.node.command.CatalogCommand;
import io.sluice.node.command.Command;
import io.sluice.node.command.Reply;
import io.sluice.node.command.StreamCommand;
import io.sluice.node.command.StreamQuery;
import io.sluice.node.command.StreamReply;
import io.sluice.node.command.TabletCommand;
import io.sluice.node.model.RequestId;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.stream.ShardPlacement;
import io.sluice.node.model.stream.StreamDefinition;
import io.sluice.node.model.stream.StreamRevision;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;

/**
 * Brings the shards of a stream to its definition, activates the stream and confirms the revision. Every step is
 * idempotent, so the node that began a change and the catalog's leader may both run it.
 */
public final class ShardSetup {
    private final Router router;
    private final ResourceId stream;
    private final long deadlineNanos;

    public ShardSetup(Router router, ResourceId stream, long deadlineNanos) {
        this.router = router;
        this.stream = stream;
        this.deadlineNanos = deadlineNanos;
    }

    /** Completes with a rejection if the stream has been deleted. */
    public CompletableFuture<Reply> run() {
        return router.query(TabletId.CATALOG, new StreamQuery.Describe(stream, true), deadlineNanos)
                .thenCompose(reply -> reply instanceof StreamReply.Described found
                                && !found.definition().revision().confirmed()
                        ? open(found.definition(), found.shards())
                        : CompletableFuture.completedFuture(reply));
    }

    /** Records go to new shards only after the confirmation, when their parents are closed. */
    private CompletableFuture<Reply> open(StreamDefinition definition, List<ShardPlacement> shards) {
        StreamRevision revision = definition.revision();
        return Futures.each(
                        revision.tablets(),
                        tablet -> execute(
                                tablet,
                                command(
                                        definition,
                                        shards.stream()
                                                .filter(shard -> shard.tablet().equals(tablet))
                                                .toList())))
                .thenCompose(opened -> execute(TabletId.CATALOG, new CatalogCommand.Activate(stream)))
                .thenCompose(activated -> {
                    if (activated instanceof Reply.Rejected) {
                        // The deletion may have passed these tablets before they were opened.
                        return Futures.each(
                                        revision.tablets(),
                                        tablet -> execute(tablet, new TabletCommand.DropResource(stream)))
                                .thenApply(dropped -> activated);
                    }
                    return execute(TabletId.CATALOG, new StreamCommand.Confirm(stream, revision.number()));
                });
    }

    private Command command(StreamDefinition definition, List<ShardPlacement> shards) {
        int layout = definition.revision().nextLayout();
        return new StreamCommand.Open(
                stream,
                definition.name(),
                definition.revision().number(),
                definition.retentionMillis(),
                shards.stream().map(ShardPlacement::index).toList(),
                shards.stream()
                        .filter(shard -> !shard.isOpenIn(layout))
                        .map(ShardPlacement::index)
                        .toList(),
                layout);
    }

    private CompletableFuture<Reply> execute(TabletId tablet, Command command) {
        return router.execute(tablet, RequestId.NONE, command, deadlineNanos, OptionalLong.empty());
    }
}
