package io.sluice.node.machine.catalog;

import io.sluice.node.command.CatalogCommand;
import io.sluice.node.command.CatalogQuery;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.command.Command;
import io.sluice.node.command.Query;
import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.machine.ApplyContext;
import io.sluice.node.machine.KindRules;
import io.sluice.node.machine.ReadContext;
import io.sluice.node.machine.part.StoredPlacement;
import io.sluice.node.machine.quota.ShardQuota;
import io.sluice.node.model.Format;
import io.sluice.node.model.Limits;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.catalog.DedicatedTablet;
import io.sluice.node.model.catalog.EncryptionKeys;
import io.sluice.node.model.catalog.Placement;
import io.sluice.node.state.EmptyRow;
import io.sluice.node.state.Keys;
import io.sluice.node.state.Tx;
import io.sluice.node.state.catalog.CatalogTables;
import io.sluice.node.state.catalog.ClusterRow;
import io.sluice.node.state.catalog.NameRow;
import io.sluice.node.state.catalog.NodeRow;
import io.sluice.node.state.catalog.ResourceRow;
import io.sluice.node.state.catalog.ResourceRow.State;
import io.sluice.node.state.catalog.TabletRow;
import io.sluice.node.state.stream.StreamTables;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** The rules of the catalog: names, ids and placement of resources, and the limits on creating them. */
public final class CatalogMachine implements KindRules {
    private static final Keys.Only ONLY = new Keys.Only();
    private static final ResourceId NOBODY = new ResourceId(0);
    /** A creation that has not ended after so long was given up. */
    private static final long ABANDONED_MILLIS = 600_000;

    private final CatalogQueries queries = new CatalogQueries();
    private final KindRules groups;

    /** @param groups keeps the pipes of queues, which are in the catalog though a queue's other rows are not */
    public CatalogMachine(KindRules groups) {
        this.groups = groups;
    }

    @Override
    public Optional<Reply> apply(Command command, ApplyContext context) {
        return command instanceof CatalogCommand own ? Optional.of(run(own, context)) : Optional.empty();
    }

    @Override
    public Optional<Reply> query(Query query, ReadContext context) {
        return query instanceof CatalogQuery own ? Optional.of(queries.answer(own, context)) : Optional.empty();
    }

    private Reply run(CatalogCommand command, ApplyContext context) {
        return switch (command) {
            case CatalogCommand.EncryptSecret encrypt -> AccessKeys.encrypt(encrypt, context);
            case CatalogCommand.Form form -> form(form, context);
            case CatalogCommand.Reserve reserve -> place(reserve, 0, context);
            case CatalogCommand.Activate activate -> change(activate.resource(), State.RESERVED, State.ACTIVE, context);
            case CatalogCommand.Retire retire -> retire(retire, context);
            case CatalogCommand.Forget forget -> forget(forget, context);
            case CatalogCommand.CancelReservation cancel -> cancelReservation(cancel.resource(), context);
            case CatalogCommand.AddTablets add -> PlacementRules.addTablets(add.count(), context);
            case CatalogCommand.ConfirmReplica confirm -> confirmReplica(confirm, context);
            case CatalogCommand.SetDraining set -> setDraining(set, context);
            case CatalogCommand.ReserveMove reserve -> reserveMove(reserve, context);
            case CatalogCommand.Unblock _ -> unblock(context);
            case CatalogCommand.PutKey put -> AccessKeys.put(put, context);
            case CatalogCommand.DropKey drop -> AccessKeys.drop(drop, context);
            case CatalogCommand.NoteKeyUses note -> AccessKeys.noteUses(note, context);
            case CatalogCommand.SetMembers set -> MemberRules.set(set.membership(), context);
            case CatalogCommand.SetPlacement set -> PlacementRules.set(set, context);
            case CatalogCommand.AbandonTablet abandon -> abandonTablet(abandon, context);
            case CatalogCommand.EndRestorePause _ -> endRestorePause(context);
            case CatalogCommand.SetEncryptionKeys set -> setEncryptionKeys(set, context);
            case CatalogCommand.ReserveDedicated reserve -> reserveDedicated(reserve, context);
            case CatalogCommand.SetQuota set -> AccountRules.setQuota(set, context);
            case CatalogCommand.SetQuotaReached set -> AccountRules.setReached(set, context);
            case CatalogCommand.BeginRelocation begin -> Relocations.begin(begin, context);
            case CatalogCommand.CancelRelocation cancel -> Relocations.cancel(cancel, context);
            case CatalogCommand.EndRelocation end ->
                Relocations.end(end, context, resource -> retire(new CatalogCommand.Retire(resource), context));
            case CatalogCommand.CountResources _ -> countResources(context);
            case CatalogCommand.HoldExpiredName hold -> ExpiredQueues.holdAgain(hold.expired(), context);
            case CatalogCommand.EndExpiry end -> ExpiredQueues.end(end.expired(), context.tx());
        };
    }

    private Reply form(CatalogCommand.Form command, ApplyContext context) {
        Tx tx = context.tx();
        if (!PlacementRules.fit(1, command.dataTablets())) {
            return PlacementRules.TOO_MANY_TABLETS;
        }
        if (tx.get(CatalogTables.CLUSTER, ONLY).isEmpty()) {
            for (NodeId node : command.nodes()) {
                tx.put(CatalogTables.NODES, new Keys.Text(node.value()), new NodeRow(false));
            }
            tx.put(CatalogTables.TABLETS, new Keys.OfNumber(0), new TabletRow(command.nodes(), command.nodes(), 0));
            int next = 1;
            for (int i = 0; i < command.dataTablets(); i++) {
                tx.put(CatalogTables.TABLETS, new Keys.OfNumber(next++), new TabletRow(command.nodes(), List.of(), 0));
            }
            tx.put(
                    CatalogTables.CLUSTER,
                    ONLY,
                    new ClusterRow(command.clusterId(), command.secret(), 1, next, 0, 1, 1));
            context.catalogChanged();
        }
        return Reply.Done.DONE;
    }

    private Reply reserveDedicated(CatalogCommand.ReserveDedicated command, ApplyContext context) {
        Reply reply = place(new CatalogCommand.Reserve(command.name(), command.early()), command.tablets(), context);
        if (reply instanceof CatalogReply.Placed placed) {
            retireAbandonedOwners(placed.resource(), context);
        }
        return reply;
    }

    private void retireAbandonedOwners(ResourceId except, ApplyContext context) {
        for (DedicatedTablet tablet : StoredPlacement.get(context.tx()).dedicated()) {
            if (!tablet.owner().equals(except)
                    && context.nowMillis() - tablet.sinceMillis() > ABANDONED_MILLIS
                    && resource(context.tx(), tablet.owner())
                            .filter(row -> row.state() == State.RESERVED)
                            .isPresent()) {
                retire(new CatalogCommand.Retire(tablet.owner()), context);
            }
        }
    }

    private Reply place(CatalogCommand.Reserve command, int dedicated, ApplyContext context) {
        Tx tx = context.tx();
        Optional<ClusterRow> cluster = tx.get(CatalogTables.CLUSTER, ONLY);
        if (cluster.isEmpty()) {
            return new Reply.Rejected(RejectionCode.NOT_READY, "the cluster is not formed");
        }
        Keys.Text nameKey = CatalogTables.nameKey(command.name());
        Optional<NameRow> name = tx.get(CatalogTables.NAMES, nameKey);
        if (name.isPresent() && !name.get().resource().equals(NOBODY)) {
            ResourceRow row = resource(tx, name.get().resource()).orElseThrow();
            if (row.state() == State.RESERVED && isStranded(tx, name.get().resource(), row)) {
                retire(new CatalogCommand.Retire(name.get().resource()), context);
                tx.delete(CatalogTables.NAMES, nameKey); // nobody has seen the resource, so its name is not blocked
                return place(command, dedicated, context);
            }
            return row.state() == State.ACTIVE
                    ? new CatalogReply.Placed(name.get().resource(), row.tablet(), true)
                    : reserved(tx, name.get().resource(), row);
        }
        if (name.isPresent() && name.get().blockedUntilMillis() > context.nowMillis() && !command.early()) {
            return new Reply.Rejected(
                    RejectionCode.DELETED_RECENTLY, command.name().name());
        }
        if (ExpiredQueues.isHeld(nameKey, context)) {
            return new Reply.Rejected(RejectionCode.NAME_HELD);
        }
        if (cluster.get().resources() >= Limits.RESOURCES_MAX) {
            return new Reply.Rejected(RejectionCode.TOO_MANY, "resources: " + Limits.RESOURCES_MAX);
        }
        return AccountRules.refusal(tx, command.name())
                .orElseGet(() -> add(command.name(), dedicated, cluster.get(), context));
    }

    private static Reply add(ResourceName name, int dedicated, ClusterRow cluster, ApplyContext context) {
        Tx tx = context.tx();
        List<TabletId> spares = StoredPlacement.spares(tx, dedicated);
        if (spares.size() < dedicated) {
            return StoredPlacement.needsSpares(dedicated);
        }
        Optional<TabletId> tablet = spares.stream()
                .findFirst()
                .or(() -> TabletChoice.emptiest(
                        tx,
                        StoredPlacement.sharedTablets(tx),
                        name,
                        context.moment().format()));
        if (tablet.isEmpty()) {
            return new Reply.Rejected(RejectionCode.NOT_READY, "no data tablet is ready yet");
        }
        if (context.moment().format() >= Format.ID_MASKS) {
            IdMaskRules.beforeNewResource(tx, cluster);
        }
        ResourceId resource = new ResourceId(cluster.nextResource());
        ResourceRow row = new ResourceRow(name, tablet.get(), State.RESERVED);
        tx.put(CatalogTables.CLUSTER, ONLY, cluster.withResources(resource.value() + 1, cluster.resources() + 1));
        tx.put(CatalogTables.NAMES, CatalogTables.nameKey(name), new NameRow(resource, 0));
        ExpiredQueues.taken(CatalogTables.nameKey(name), tx);
        tx.put(CatalogTables.RESOURCES, new Keys.OfResource(resource), row);
        TabletChoice.count(tx, tablet.get(), 1);
        AccountRules.countResources(context);
        StoredPlacement.dedicate(tx, spares, resource, context.nowMillis());
        context.catalogChanged();
        return reserved(tx, resource, row);
    }

    private static Reply reserved(Tx tx, ResourceId resource, ResourceRow row) {
        return new CatalogReply.Placed(resource, row.tablet(), false, AccountRules.defaultLimits(tx, row.name()));
    }

    private Reply retire(CatalogCommand.Retire command, ApplyContext context) {
        Optional<ResourceRow> row = resource(context.tx(), command.resource());
        if (row.isEmpty() || row.get().state() == State.RETIRED) {
            return new Reply.Rejected(RejectionCode.RESOURCE_MISSING, "");
        }
        if (row.get().name().kind() == ResourceKind.STREAM
                && StreamTables.hasQueuesOrChannels(context.tx(), command.resource())) {
            return new Reply.Rejected(RejectionCode.STREAM_IN_USE);
        }
        BlockedNames.add(CatalogTables.nameKey(row.get().name()), context);
        context.tx().put(CatalogTables.RETIRED, new Keys.OfResource(command.resource()), EmptyRow.MARK);
        CatalogInbox.unlink(context.tx(), command.resource());
        ActiveMoves.forget(row.get().name(), context);
        AccountRules.retired(context.tx(), command.resource(), row.get().name());
        if (row.get().name().kind() == ResourceKind.QUEUE || row.get().name().kind() == ResourceKind.DELIVERY_STREAM) {
            groups.drop(command.resource(), context);
        }
        return change(command.resource(), row.get().state(), State.RETIRED, context);
    }

    private Reply forget(CatalogCommand.Forget command, ApplyContext context) {
        Tx tx = context.tx();
        Optional<ResourceRow> row = resource(tx, command.resource());
        if (row.isPresent() && row.get().state() == State.RETIRED) {
            tx.delete(CatalogTables.RESOURCES, new Keys.OfResource(command.resource()));
            tx.delete(CatalogTables.RETIRED, new Keys.OfResource(command.resource()));
            TabletChoice.count(tx, row.get().tablet(), -1);
            StoredPlacement.release(tx, command.resource());
            ClusterRow cluster = tx.get(CatalogTables.CLUSTER, ONLY).orElseThrow();
            tx.put(CatalogTables.CLUSTER, ONLY, cluster.withResources(cluster.nextResource(), cluster.resources() - 1));
            context.catalogChanged();
        }
        return Reply.Done.DONE;
    }

    private Reply abandonTablet(CatalogCommand.AbandonTablet command, ApplyContext context) {
        Placement stored = StoredPlacement.get(context.tx());
        TabletId tablet = command.set().tablet();
        if (command.epoch() != stored.epoch() || stored.find(tablet).isEmpty()) {
            return new Reply.Rejected(RejectionCode.RESOURCE_BUSY);
        }
        Optional<ResourceId> next = TabletContents.abandon(
                tablet, command.from(), context, resource -> retire(new CatalogCommand.Retire(resource), context));
        if (next.isPresent()) {
            return new CatalogReply.Abandoning(next.get());
        }
        return PlacementRules.set(
                new CatalogCommand.SetPlacement(stored.with(command.set()).inNextGeneration(tablet), 0), context);
    }

    private Reply confirmReplica(CatalogCommand.ConfirmReplica command, ApplyContext context) {
        Keys.OfNumber key = new Keys.OfNumber(command.tablet().value());
        Optional<TabletRow> row = context.tx().get(CatalogTables.TABLETS, key);
        if (row.isEmpty()) {
            return new Reply.Rejected(
                    RejectionCode.RESOURCE_MISSING, command.tablet().toString());
        }
        if (!row.get().members().contains(command.node())) {
            return new Reply.Rejected(
                    RejectionCode.RESOURCE_MISSING, command.node().value());
        }
        if (!row.get().confirmed().contains(command.node())) {
            List<NodeId> confirmed = new ArrayList<>(row.get().confirmed());
            confirmed.add(command.node());
            context.tx()
                    .put(
                            CatalogTables.TABLETS,
                            key,
                            new TabletRow(
                                    row.get().members(), confirmed, row.get().resources()));
            context.catalogChanged();
        }
        return Reply.Done.DONE;
    }

    private Reply setDraining(CatalogCommand.SetDraining command, ApplyContext context) {
        Keys.Text key = new Keys.Text(command.node().value());
        if (context.tx().get(CatalogTables.NODES, key).isEmpty()) {
            return new Reply.Rejected(
                    RejectionCode.RESOURCE_MISSING, command.node().value());
        }
        context.tx().put(CatalogTables.NODES, key, new NodeRow(command.draining()));
        context.catalogChanged();
        return Reply.Done.DONE;
    }

    private Reply endRestorePause(ApplyContext context) {
        if (context.tx().get(CatalogTables.RESTORE_PAUSE, ONLY).isPresent()) {
            context.tx().delete(CatalogTables.RESTORE_PAUSE, ONLY);
        }
        return Reply.Done.DONE;
    }

    private Reply setEncryptionKeys(CatalogCommand.SetEncryptionKeys command, ApplyContext context) {
        EncryptionKeys stored =
                context.tx().get(CatalogTables.ENCRYPTION_KEYS, ONLY).orElse(EncryptionKeys.NONE);
        if (command.keys().epoch() != stored.epoch() + 1) {
            return new Reply.Rejected(RejectionCode.RESOURCE_BUSY);
        }
        context.tx().put(CatalogTables.ENCRYPTION_KEYS, ONLY, command.keys());
        return Reply.Done.DONE;
    }

    private Reply reserveMove(CatalogCommand.ReserveMove command, ApplyContext context) {
        return resource(context.tx(), command.resource())
                .filter(row -> row.state() == State.ACTIVE)
                .map(row -> ActiveMoves.reserve(row.name(), context))
                .orElseGet(() -> new Reply.Rejected(RejectionCode.RESOURCE_MISSING, ""));
    }

    private Reply unblock(ApplyContext context) {
        BlockedNames.clear(context);
        return Reply.Done.DONE;
    }

    private Reply cancelReservation(ResourceId stream, ApplyContext context) {
        boolean unused = resource(context.tx(), stream)
                        .filter(row -> row.state() == State.RESERVED)
                        .isPresent()
                && context.tx()
                        .get(StreamTables.DEFINITIONS, new Keys.OfResource(stream))
                        .isEmpty();
        return unused ? retire(new CatalogCommand.Retire(stream), context) : Reply.Done.DONE;
    }

    private Reply countResources(ApplyContext context) {
        AccountRules.countResources(context);
        ShardQuota.countStreams(context);
        return Reply.Done.DONE;
    }

    private static Reply change(ResourceId resource, State from, State to, ApplyContext context) {
        Optional<ResourceRow> row = resource(context.tx(), resource);
        if (row.isEmpty() || (row.get().state() != from && row.get().state() != to)) {
            return new Reply.Rejected(RejectionCode.RESOURCE_MISSING, "");
        }
        context.tx()
                .put(
                        CatalogTables.RESOURCES,
                        new Keys.OfResource(resource),
                        new ResourceRow(
                                row.get().name(),
                                row.get().tablet(),
                                to,
                                row.get().relocation()));
        context.catalogChanged(row.get().name());
        return Reply.Done.DONE;
    }

    /** Whether a creation cannot end where it began, but could elsewhere. */
    private static boolean isStranded(Tx tx, ResourceId resource, ResourceRow row) {
        List<TabletId> unavailable = StoredPlacement.get(tx).unavailable();
        return !Collections.disjoint(TabletContents.tabletsOf(tx, resource, row), unavailable)
                && !unavailable.containsAll(StoredPlacement.sharedTablets(tx));
    }

    private static Optional<ResourceRow> resource(Tx tx, ResourceId resource) {
        return tx.get(CatalogTables.RESOURCES, new Keys.OfResource(resource));
    }
}
