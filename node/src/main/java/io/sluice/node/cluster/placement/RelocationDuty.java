package io.sluice.node.cluster.placement;

import io.sluice.node.cluster.routing.Router;
import io.sluice.node.command.CatalogCommand;
import io.sluice.node.command.Command;
import io.sluice.node.command.TabletCommand;
import io.sluice.node.command.TabletReply;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.catalog.Relocation;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * On the catalog's leader, begins or stops the recorded relocation on its source, and records how it has ended. The
 * tablets do the work between. Every step is idempotent, because two nodes may briefly both believe that they lead.
 *
 * @param obstacle why the target's disks take no more, if they do not
 */
public record RelocationDuty(Router router, Function<Relocation, Optional<String>> obstacle) {
    private static final Logger LOG = LoggerFactory.getLogger(RelocationDuty.class);

    /** Takes one step of a relocation that the catalog records as active. */
    public CompletableFuture<?> step(Relocation relocation, long deadlineNanos) {
        RelocationCatalog catalog = new RelocationCatalog(router);
        if (router.unavailable().contains(relocation.source())) {
            return endIfArrived(relocation, deadlineNanos);
        }
        boolean running = relocation.state() == Relocation.State.RUNNING;
        Optional<String> reason = running ? obstacle.apply(relocation) : Optional.empty();
        if (reason.isPresent()) {
            return catalog.cancel(relocation, reason.get(), deadlineNanos);
        }
        Command command = running
                ? new TabletCommand.Relocate(relocation.number(), relocation.resource(), relocation.target())
                : stop(relocation);
        return catalog.execute(relocation.source(), command, deadlineNanos)
                .thenApply(TabletReply.RelocationStatus.class::cast)
                .thenCompose(source -> source.running()
                        ? CompletableFuture.allOf()
                        : holder(relocation, source, deadlineNanos)
                                .thenCompose(holder -> end(relocation, holder, source.detail(), deadlineNanos)));
    }

    /** A queue that the target has opened is served there, without waiting for the source to come back. */
    private CompletableFuture<Void> endIfArrived(Relocation relocation, long deadlineNanos) {
        return new RelocationCatalog(router)
                .status(relocation.target(), relocation.number(), relocation.resource(), deadlineNanos)
                .thenCompose(target -> target.present()
                        ? end(relocation, Optional.of(relocation.target()), "", deadlineNanos)
                        : CompletableFuture.allOf());
    }

    /**
     * A source that was abandoned knows nothing, and its last part may still be on its way. So the target is stopped
     * before it is believed.
     */
    private CompletableFuture<Optional<TabletId>> holder(
            Relocation relocation, TabletReply.RelocationStatus source, long deadlineNanos) {
        if (source.left() && router.unavailable().contains(relocation.target())) {
            // Topics then leave the queue behind, and whoever would abandon that tablet is told what it holds.
            return CompletableFuture.completedFuture(Optional.of(relocation.target()));
        }
        return source.present()
                ? CompletableFuture.completedFuture(Optional.of(relocation.source()))
                : new RelocationCatalog(router)
                        .execute(relocation.target(), stop(relocation), deadlineNanos)
                        .thenApply(reply -> Optional.of(relocation.target())
                                .filter(any -> ((TabletReply.RelocationStatus) reply).present()));
    }

    private CompletableFuture<Void> end(
            Relocation relocation, Optional<TabletId> holder, String detail, long deadlineNanos) {
        String reason = holder.isPresent() ? detail : "the queue was deleted, or its tablet was abandoned";
        LOG.info(
                "a relocation has ended queue={} from={} to={} holder={} reason={}",
                relocation.name(),
                relocation.source(),
                relocation.target(),
                holder.map(TabletId::toString).orElse("none"),
                relocation.reason().isEmpty() ? reason : relocation.reason());
        var end = new CatalogCommand.EndRelocation(relocation.number(), holder, reason);
        return CompletableFuture.allOf(new RelocationCatalog(router).execute(TabletId.CATALOG, end, deadlineNanos));
    }

    private static Command stop(Relocation relocation) {
        return new TabletCommand.StopRelocation(relocation.number(), relocation.resource());
    }
}
