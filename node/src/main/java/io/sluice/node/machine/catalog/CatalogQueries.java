package io.sluice.node.machine.catalog;

import io.sluice.node.command.CatalogQuery;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.machine.ReadContext;
import io.sluice.node.machine.part.StoredPlacement;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.catalog.EncryptionKeys;
import io.sluice.node.model.catalog.KnownTablet;
import io.sluice.node.model.quota.QueueLimits;
import io.sluice.node.state.Keys;
import io.sluice.node.state.View;
import io.sluice.node.state.catalog.CatalogTables;
import io.sluice.node.state.catalog.ClusterRow;
import io.sluice.node.state.catalog.ResourceRow;
import io.sluice.node.state.catalog.ResourceRow.State;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** Answers queries about the catalog. */
final class CatalogQueries {
    /** Sorts after every ASCII character that a name can have. */
    private static final String AFTER_ALL = "\u007f";

    private static final int RETIRED_MAX = 100;

    Reply answer(CatalogQuery query, ReadContext context) {
        return switch (query) {
            case CatalogQuery.GetOrigin _ -> getOrigin(context);
            case CatalogQuery.GetRelocation _ -> new CatalogReply.LastRelocation(Relocations.last(context.view()));
            case CatalogQuery.FindKey find -> AccessKeys.find(find, context.view());
            case CatalogQuery.ListKeys list -> AccessKeys.list(list, context.view());
            case CatalogQuery.Locate locate -> locate(locate, context);
            case CatalogQuery.ListNames list -> listNames(list, context);
            case CatalogQuery.DescribeCluster _ -> describeCluster(context);
            case CatalogQuery.ListSources list -> listSources(list, context);
            case CatalogQuery.FindReplacement find -> findReplacement(find, context);
            case CatalogQuery.GetMembers _ -> new CatalogReply.Members(StoredPlacement.members(context.view()));
            case CatalogQuery.GetIdMasks get -> IdMaskRules.get(context.view(), get.resource());
            case CatalogQuery.GetName get -> getName(get, context);
            case CatalogQuery.ListHeld list -> listHeld(list, context);
            case CatalogQuery.ListAccounts list -> AccountRules.list(context.view(), list.from(), list.countMax());
            case CatalogQuery.GetUsage get -> AccountRules.usage(context.view(), get.accountsFrom(), get.accountsMax());
            case CatalogQuery.ListExpired list -> ExpiredQueues.list(list, context.view());
        };
    }

    /** Finds the tablet of an active resource. */
    private Reply locate(CatalogQuery.Locate query, ReadContext context) {
        return context.view()
                .get(CatalogTables.NAMES, CatalogTables.nameKey(query.name()))
                .flatMap(name -> placed(context.view(), name.resource()))
                .orElseGet(() -> new Reply.Rejected(
                        RejectionCode.RESOURCE_MISSING, query.name().name()));
    }

    /** A page of active names. */
    private Reply listNames(CatalogQuery.ListNames query, ReadContext context) {
        List<ResourceName> names = new ArrayList<>();
        boolean[] more = {false};
        String from = query.after().compareTo(query.prefix()) > 0 ? query.after() : query.prefix();
        Keys.Text start = CatalogTables.nameKey(new ResourceName(query.kind(), query.account(), from));
        Keys.Text end =
                CatalogTables.nameKey(new ResourceName(query.kind(), query.account(), query.prefix() + AFTER_ALL));
        int nameOffset = start.value().length() - from.length();
        int[] skipped = {0};
        String[] resumeAfter = {""};
        context.view().scan(CatalogTables.NAMES, start, end, (key, name) -> {
            String text = key.value().substring(nameOffset);
            if (text.equals(query.after())) {
                return true;
            }
            Optional<ResourceName> active = name.blockedUntilMillis() != 0
                    ? Optional.empty()
                    : resource(context.view(), name.resource())
                            .filter(row -> row.state() == State.ACTIVE)
                            .map(ResourceRow::name);
            if (active.isEmpty()) {
                resumeAfter[0] = ++skipped[0] == query.skippedMax() ? text : "";
                return resumeAfter[0].isEmpty();
            }
            more[0] = names.size() == query.namesMax();
            return !more[0] && names.add(active.get());
        });
        return new CatalogReply.Names(names, more[0], resumeAfter[0]);
    }

    /** A page of the active resources that send their dead letters to another one. */
    private Reply listSources(CatalogQuery.ListSources query, ReadContext context) {
        Optional<ResourceRow> target = resource(context.view(), query.target());
        if (target.isEmpty()) {
            return new Reply.Rejected(RejectionCode.RESOURCE_MISSING, "");
        }
        List<ResourceName> names = new ArrayList<>();
        boolean[] more = {false};
        ResourceName of = target.get().name();
        String sources = CatalogTables.sourcesPrefix(of);
        String after = CatalogTables.nameKey(new ResourceName(of.kind(), of.account(), query.after()))
                .value();
        context.view()
                .scan(
                        CatalogTables.SOURCES,
                        new Keys.Text(sources + after),
                        new Keys.Text(sources + AFTER_ALL),
                        (key, empty) -> {
                            Optional<ResourceName> active = context.view()
                                    .get(
                                            CatalogTables.NAMES,
                                            new Keys.Text(key.value().substring(sources.length())))
                                    .flatMap(name -> resource(context.view(), name.resource()))
                                    .filter(row -> row.state() == State.ACTIVE)
                                    .map(ResourceRow::name)
                                    .filter(name -> !name.name().equals(query.after()));
                            if (active.isPresent() && names.size() == query.namesMax()) {
                                more[0] = true;
                                return false;
                            }
                            active.ifPresent(names::add);
                            return true;
                        });
        return new CatalogReply.Names(names, more[0]);
    }

    /** Finds the active resource that has a name now, in the account of another resource. */
    private Reply findReplacement(CatalogQuery.FindReplacement query, ReadContext context) {
        View view = context.view();
        return placed(view, query.original())
                .or(() -> resource(view, query.neighbour())
                        .map(ResourceRow::name)
                        .map(near -> new ResourceName(near.kind(), near.account(), query.name()))
                        .map(name -> locate(new CatalogQuery.Locate(name), context)))
                .orElseGet(() -> new Reply.Rejected(RejectionCode.RESOURCE_MISSING, query.name()));
    }

    private static Optional<Reply> placed(View view, ResourceId resource) {
        Optional<TabletId> target = Relocations.targetOf(view, resource);
        return resource(view, resource)
                .filter(row -> row.state() == State.ACTIVE)
                .map(row -> new CatalogReply.Placed(
                        resource, row.tablet(), true, QueueLimits.NONE, row.relocation(), target));
    }

    private Reply getName(CatalogQuery.GetName query, ReadContext context) {
        return new CatalogReply.Names(
                context
                        .view()
                        .get(CatalogTables.RESOURCES, new Keys.OfResource(query.resource()))
                        .map(ResourceRow::name)
                        .stream()
                        .toList(),
                false);
    }

    private Reply listHeld(CatalogQuery.ListHeld query, ReadContext context) {
        int max = CatalogQuery.ListHeld.NAMES_MAX;
        Collection<ResourceRow> held =
                TabletContents.of(context.view(), query.tablet(), max + 1).values();
        return new CatalogReply.Names(
                held.stream().limit(max).map(ResourceRow::name).toList(), held.size() > max);
    }

    private Reply getOrigin(ReadContext context) {
        return new CatalogReply.Origin(
                new String(
                        context.view()
                                .get(CatalogTables.ORIGIN, new Keys.Only())
                                .orElse(Bytes.EMPTY)
                                .array(),
                        StandardCharsets.UTF_8),
                context.downtimes(),
                context.view().get(CatalogTables.RESTORE_PAUSE, new Keys.Only()).isPresent());
    }

    private Reply describeCluster(ReadContext context) {
        View view = context.view();
        Optional<ClusterRow> cluster = view.get(CatalogTables.CLUSTER, new Keys.Only());
        List<CatalogReply.Member> members = new ArrayList<>();
        view.scan(CatalogTables.NODES, new Keys.Text(""), new Keys.Text(AFTER_ALL), (key, row) -> {
            members.add(new CatalogReply.Member(new NodeId(key.value()), row.draining()));
            return true;
        });
        List<KnownTablet> tablets = new ArrayList<>();
        view.scan(CatalogTables.TABLETS, new Keys.OfNumber(0), new Keys.OfNumber(-1L), (key, row) -> {
            tablets.add(
                    new KnownTablet(new TabletId((int) key.value()), row.ready(), row.confirmed(), row.resources()));
            return true;
        });
        return new CatalogReply.Cluster(
                cluster.map(ClusterRow::clusterId).orElse(""),
                cluster.map(ClusterRow::secret).orElse(""),
                members,
                tablets,
                retired(view),
                BlockedNames.over(context),
                StoredPlacement.get(view),
                view.get(CatalogTables.ENCRYPTION_KEYS, new Keys.Only()).orElse(EncryptionKeys.NONE));
    }

    /** Retired resources, a bounded number; the duty that drops them asks again. */
    private static List<CatalogReply.Retired> retired(View view) {
        List<CatalogReply.Retired> retired = new ArrayList<>();
        view.scan(CatalogTables.RETIRED, Keys.OfResource.FIRST, Keys.OfResource.END, (key, empty) -> {
            ResourceRow row = resource(view, key.resource()).orElseThrow();
            List<TabletId> tablets =
                    row.name().kind().spansTablets() ? CatalogTables.readyTablets(view) : List.of(row.tablet());
            tablets.forEach(tablet -> retired.add(new CatalogReply.Retired(key.resource(), tablet)));
            return retired.size() < RETIRED_MAX;
        });
        return retired;
    }

    private static Optional<ResourceRow> resource(View view, ResourceId resource) {
        return view.get(CatalogTables.RESOURCES, new Keys.OfResource(resource));
    }
}
