package io.sluice.node.machine.catalog;

import io.sluice.node.command.CatalogCommand;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.machine.ApplyContext;
import io.sluice.node.machine.part.StoredPlacement;
import io.sluice.node.model.Limits;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.catalog.DedicatedTablet;
import io.sluice.node.model.catalog.Placement;
import io.sluice.node.model.catalog.Relocation;
import io.sluice.node.state.Keys;
import io.sluice.node.state.Tx;
import io.sluice.node.state.View;
import io.sluice.node.state.catalog.CatalogTables;
import io.sluice.node.state.catalog.ResourceRow;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Records the cluster's one relocation. Its source and its target decide how it ends, and the catalog is told. */
public final class Relocations {
    private static final Keys.Only ONLY = new Keys.Only();

    private Relocations() {}

    public static Optional<Relocation> last(View view) {
        return view.get(CatalogTables.RELOCATION, ONLY);
    }

    /** Empty unless the resource is relocating. */
    static Optional<TabletId> targetOf(View view, ResourceId resource) {
        return last(view)
                .filter(one -> one.isActive() && one.resource().equals(resource))
                .map(Relocation::target);
    }

    static Reply begin(CatalogCommand.BeginRelocation command, ApplyContext context) {
        Tx tx = context.tx();
        Optional<ResourceRow> row = tx.get(CatalogTables.RESOURCES, new Keys.OfResource(command.resource()))
                .filter(one ->
                        one.state() == ResourceRow.State.ACTIVE && one.name().kind() == ResourceKind.QUEUE);
        if (row.isEmpty()) {
            return new Reply.Rejected(RejectionCode.RESOURCE_MISSING);
        }
        Placement placement = StoredPlacement.get(tx);
        Optional<Relocation> active = last(tx).filter(Relocation::isActive);
        Optional<Relocation> own = active.filter(one -> one.resource().equals(command.resource()));
        if (own.isEmpty() && satisfies(row.get().tablet(), command, placement)) {
            return new CatalogReply.LastRelocation(Optional.empty());
        }
        if (own.filter(one -> one.state() == Relocation.State.RUNNING && satisfies(one.target(), command, placement))
                .isPresent()) {
            return new CatalogReply.LastRelocation(own);
        }
        if (active.isPresent()) {
            return new Reply.Rejected(
                    RejectionCode.RESOURCE_BUSY, active.get().name().name());
        }
        List<TabletId> candidates = command.dedicated()
                ? StoredPlacement.spares(tx, Limits.TABLETS_MAX)
                : StoredPlacement.sharedTablets(tx);
        Optional<TabletId> target = TabletChoice.emptiest(
                tx,
                candidates.stream()
                        .filter(tablet -> command.target().map(tablet::equals).orElse(true)
                                && !placement.unavailable().contains(tablet))
                        .toList(),
                row.get().name(),
                context.moment().format());
        if (target.isEmpty()) {
            return command.dedicated() && command.target().isEmpty()
                    ? StoredPlacement.needsSpares(1)
                    : new Reply.Rejected(RejectionCode.NOT_READY);
        }
        return command.totalBytes().isEmpty()
                ? new CatalogReply.RelocationTarget(target.get())
                : record(command, row.get(), target.get(), context);
    }

    static Reply cancel(CatalogCommand.CancelRelocation command, ApplyContext context) {
        last(context.tx())
                .filter(one -> one.number() == command.number() && one.state() == Relocation.State.RUNNING)
                .ifPresent(one -> store(one.in(Relocation.State.CANCELLING, command.reason()), context));
        return new CatalogReply.LastRelocation(last(context.tx()).filter(one -> one.number() == command.number()));
    }

    static Reply end(CatalogCommand.EndRelocation command, ApplyContext context, Consumer<ResourceId> retire) {
        last(context.tx())
                .filter(one -> one.number() == command.number() && one.isActive())
                .ifPresent(ended -> {
                    boolean completed = command.holder().equals(Optional.of(ended.target()));
                    String reason = ended.reason().isEmpty() ? command.reason() : ended.reason();
                    store(
                            completed
                                    ? ended.in(Relocation.State.COMPLETED, "")
                                    : ended.in(Relocation.State.CANCELLED, reason),
                            context);
                    context.tx()
                            .get(CatalogTables.RESOURCES, new Keys.OfResource(ended.resource()))
                            .ifPresent(row -> place(
                                    context.tx(),
                                    ended.resource(),
                                    completed ? ended.target() : row.tablet(),
                                    completed ? ended.number() : row.relocation()));
                    if (command.holder().isEmpty()) {
                        retire.accept(ended.resource());
                    }
                });
        return Reply.Done.DONE;
    }

    /** Records the tablet of a resource that exists. Any other tablet that it owns becomes spare. */
    public static void place(Tx tx, ResourceId resource, TabletId tablet, long relocation) {
        Keys.OfResource key = new Keys.OfResource(resource);
        ResourceRow row = tx.get(CatalogTables.RESOURCES, key).orElseThrow();
        tx.put(CatalogTables.RESOURCES, key, new ResourceRow(row.name(), tablet, row.state(), relocation));
        TabletChoice.count(tx, row.tablet(), -1);
        TabletChoice.count(tx, tablet, 1);
        StoredPlacement.get(tx).ownedBy(resource).stream()
                .filter(owned -> !owned.equals(tablet))
                .forEach(
                        owned -> StoredPlacement.put(tx, StoredPlacement.get(tx).with(DedicatedTablet.spare(owned))));
    }

    /** The target of a request for a dedicated tablet is only the spare one that was checked for it. */
    private static boolean satisfies(TabletId tablet, CatalogCommand.BeginRelocation command, Placement placement) {
        return command.dedicated()
                ? !placement.isShared(tablet)
                : command.target().map(tablet::equals).orElseGet(() -> placement.isShared(tablet));
    }

    /** The number is at least the log time, because a restored catalog may not know the last one that tablets know. */
    private static Reply record(
            CatalogCommand.BeginRelocation command, ResourceRow row, TabletId target, ApplyContext context) {
        long number = Math.max(
                context.nowMillis(), last(context.tx()).map(Relocation::number).orElse(0L) + 1);
        if (command.dedicated()) {
            StoredPlacement.dedicate(context.tx(), List.of(target), command.resource(), context.nowMillis());
        }
        Relocation begun = new Relocation(
                number,
                command.resource(),
                row.name(),
                row.tablet(),
                target,
                command.totalBytes().orElseThrow(),
                Relocation.State.RUNNING,
                "");
        store(begun, context);
        return new CatalogReply.LastRelocation(Optional.of(begun));
    }

    private static void store(Relocation relocation, ApplyContext context) {
        context.tx().put(CatalogTables.RELOCATION, ONLY, relocation);
        context.catalogChanged(relocation.name());
    }
}
