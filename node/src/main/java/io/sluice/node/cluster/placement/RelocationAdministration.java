package io.sluice.node.cluster.placement;

import io.sluice.node.cluster.Administration.Refusal;
import io.sluice.node.cluster.routing.Router;
import io.sluice.node.cluster.routing.TabletSizes;
import io.sluice.node.command.CatalogCommand;
import io.sluice.node.command.CatalogQuery;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.command.Reply;
import io.sluice.node.command.TabletReply;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.catalog.Relocation;
import io.sluice.peer.v1.StatusResponse;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Begins, cancels and shows relocations from any node. Futures fail like those of {@code Administration}. */
public record RelocationAdministration(PlacementAdministration placement) {
    /** A report waits so long for a tablet that does not answer. */
    private static final long STATUS_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** About what the rows of a message take on disk beside its payload. */
    private static final long MESSAGE_BYTES = 128;

    /**
     * A relocation as operators see it.
     *
     * @param detail what it does or waits for, or why it is cancelled
     */
    public record Report(Relocation relocation, long copiedBytes, String detail) {}

    /**
     * Records a relocation if it fits; empty if the resource is there already.
     *
     * @param tablet empty to have one chosen
     */
    public CompletableFuture<Optional<Report>> begin(
            ResourceName name, boolean dedicated, Optional<TabletId> tablet, long deadlineNanos) {
        return router().query(TabletId.CATALOG, new CatalogQuery.Locate(name), deadlineNanos)
                .thenCompose(found -> {
                    if (!(found instanceof CatalogReply.Placed placed)) {
                        throw missing(name);
                    }
                    var ask = new CatalogCommand.BeginRelocation(
                            placed.resource(), dedicated, tablet, OptionalLong.empty());
                    return catalog().begin(ask, target -> requireFit(placed, target, deadlineNanos), deadlineNanos);
                })
                .thenApply(reply -> reply instanceof Reply.Rejected rejected
                        ? refuse(rejected, name, tablet)
                        : RelocationCatalog.relocation(reply).map(begun -> new Report(begun, 0, "beginning")));
    }

    /** Empty if the resource is not relocating. */
    public CompletableFuture<Optional<Report>> cancel(ResourceName name, long deadlineNanos) {
        return catalog()
                .last(deadlineNanos)
                .thenCompose(
                        last -> last.filter(one -> one.isActive() && one.name().equals(name))
                                .map(one -> catalog().cancel(one, "an operator has cancelled it", deadlineNanos))
                                .orElseGet(() -> CompletableFuture.completedFuture(Optional.empty())))
                .thenApply(cancelled -> cancelled.map(one -> new Report(one, 0, one.reason())));
    }

    /** The running relocation, or else the last one. Empty if the catalog's leader is silent, so that nobody waits. */
    public CompletableFuture<Optional<Report>> describe() {
        return catalog()
                .last(System.nanoTime() + STATUS_NANOS)
                .exceptionally(thrown -> Optional.empty())
                .thenCompose(last -> last.filter(Relocation::isActive).isPresent()
                        ? progress(last.orElseThrow()).thenApply(Optional::of)
                        : CompletableFuture.completedFuture(last.map(one -> new Report(one, 0, one.reason()))));
    }

    /** Why the disks of a tablet cannot take so many bytes more, if they cannot. */
    Optional<String> lackOfRoom(
            CatalogReply.Cluster cluster, Map<NodeId, StatusResponse> statuses, TabletId tablet, long bytes) {
        Layout layout = placement.survey().layout(cluster, statuses);
        return layout.nodes().stream()
                .filter(node -> node.isRunning()
                        && cluster.placement()
                                .find(tablet)
                                .map(set -> set.includes(node.peer()))
                                .orElse(true))
                .filter(node -> node.disk().low() || !layout.hasRoom(node, bytes))
                .findFirst()
                .map(node -> "the disk of " + node.peer().node() + ", which holds " + tablet
                        + ", has no room for a copy of the queue");
    }

    /** Returns the queue's bytes, and fails if the target cannot take it. */
    private CompletableFuture<Long> requireFit(CatalogReply.Placed placed, TabletId target, long deadlineNanos) {
        return requireCloseLogTimes(placed, target, deadlineNanos)
                .thenCompose(done -> TabletSizes.of(
                        placed.resource(), query -> router().query(placed.tablet(), query, deadlineNanos)))
                .thenCompose(size -> requireRoom(target, size.bytes() + MESSAGE_BYTES * size.messages(), deadlineNanos)
                        .thenApply(done -> size.bytes()));
    }

    private CompletableFuture<Void> requireRoom(TabletId target, long bytes, long deadlineNanos) {
        return placement
                .catalog()
                .read(deadlineNanos)
                .thenAcceptBoth(
                        placement.statusPoll().take(),
                        (cluster, statuses) -> lackOfRoom(cluster, statuses, target, bytes)
                                .ifPresent(reason -> {
                                    throw new Refusal(Refusal.Reason.CONFLICT, reason);
                                }));
    }

    /**
     * Leases would end early on a target whose log is ahead; one that is behind refuses by itself. The router asks a
     * new tablet only once it has the catalog's format, so this also waits for that.
     */
    private CompletableFuture<Void> requireCloseLogTimes(
            CatalogReply.Placed placed, TabletId target, long deadlineNanos) {
        return catalog()
                .status(target, 0, placed.resource(), deadlineNanos)
                .thenCompose(there -> catalog()
                        .status(placed.tablet(), 0, placed.resource(), deadlineNanos)
                        .thenAccept(here -> {
                            if (there.logMillis() > here.logMillis() + Relocation.LOG_TIME_DIFFERENCE_MILLIS_MAX) {
                                throw new Refusal(
                                        Refusal.Reason.CONFLICT,
                                        "the log time of " + target + " is ahead, because clocks were set back;"
                                                + " try again later");
                            }
                        }));
    }

    private CompletableFuture<Report> progress(Relocation active) {
        return catalog()
                .status(active.source(), active.number(), active.resource(), System.nanoTime() + STATUS_NANOS)
                .thenApply(status -> new Report(
                        active,
                        status.present() ? Math.min(status.copiedBytes(), active.totalBytes()) : active.totalBytes(),
                        activity(active, status)))
                .exceptionally(
                        thrown -> new Report(active, 0, "waits for " + active.source() + ", which does not answer"));
    }

    private String activity(Relocation active, TabletReply.RelocationStatus status) {
        if (router().unavailable().contains(active.target())) {
            return "waits for " + active.target() + ", which has no leader";
        }
        if (active.state() == Relocation.State.CANCELLING) {
            return "cancelling: " + active.reason();
        }
        return status.running() ? status.detail() : status.present() ? "beginning" : "ending";
    }

    private static Optional<Report> refuse(Reply.Rejected rejected, ResourceName name, Optional<TabletId> tablet) {
        throw switch (rejected.code()) {
            case RESOURCE_MISSING -> missing(name);
            case RESOURCE_BUSY ->
                new Refusal(
                        Refusal.Reason.CONFLICT,
                        "queue " + rejected.detail() + " is relocating, and only one queue does at a time");
            case NOT_READY ->
                tablet.map(one ->
                                new Refusal(Refusal.Reason.INVALID, one + " is not a shared tablet that has a leader"))
                        .orElseGet(() -> new Refusal(
                                Refusal.Reason.CONFLICT, "no tablet that could take the queue has a leader"));
            default -> new Refusal(Refusal.Reason.CONFLICT, rejected.detail());
        };
    }

    private static Refusal missing(ResourceName name) {
        return new Refusal(Refusal.Reason.MISSING, "there is no queue " + name.name());
    }

    private RelocationCatalog catalog() {
        return new RelocationCatalog(router());
    }

    private Router router() {
        return placement.catalog().router();
    }
}
