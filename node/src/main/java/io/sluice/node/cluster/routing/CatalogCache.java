package io.sluice.node.cluster.routing;

import io.sluice.node.command.CatalogQuery;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.model.Format;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.catalog.AccessKey;
import io.sluice.node.model.catalog.Membership;
import io.sluice.node.model.catalog.Placement;
import io.sluice.node.raft.api.ProposeFailure;
import io.sluice.node.raft.api.Tablets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Reads the catalog from this node's own replica, which may lag. A resource that it returns may already be deleted; the
 * resource's tablet then says so. A resource that it misses may already exist; the router then asks the catalog's
 * leader.
 */
public final class CatalogCache {
    private static final int NAMES_MAX = 100_000;

    private final Tablets tablets;
    private final AccountCache accounts;
    private final Map<ResourceName, CatalogReply.Placed> names = new ConcurrentHashMap<>();
    private final Map<ResourceId, CatalogReply.IdMasks> idMasks = new ConcurrentHashMap<>();

    /** The queues that a tablet has reported as relocated. */
    private final Map<ResourceId, ResourceName> relocated = new ConcurrentHashMap<>();

    private final AtomicLong changes = new AtomicLong();

    private volatile @Nullable Described described;
    private volatile CatalogReply.@Nullable Origin origin;

    /** The cluster, as it was read after this entry. */
    private record Described(long index, CatalogReply.Cluster cluster) {}

    public CatalogCache(Tablets tablets) {
        this.tablets = tablets;
        this.accounts = new AccountCache(tablets);
    }

    public AccountCache accounts() {
        return accounts;
    }

    /** Where an active resource is located; empty if this node does not know it. */
    public Optional<CatalogReply.Placed> placed(ResourceName name) {
        CatalogReply.Placed known = names.get(name);
        if (known != null) {
            return Optional.of(known);
        }
        long before = changes.get();
        Optional<CatalogReply.Placed> found =
                tablets.queryStale(TabletId.CATALOG, new CatalogQuery.Locate(name), CatalogReply.Placed.class);
        found.ifPresent(placed -> {
            if (names.size() >= NAMES_MAX) {
                names.clear();
            }
            names.put(name, placed);
            // The catalog may have changed between the read and the put.
            if (changes.get() != before) {
                names.remove(name);
            }
        });
        return found;
    }

    /** Has {@link #tabletAfterRelocation} look a queue up from now on. */
    void noteRelocated(ResourceId resource) {
        if (relocated.size() >= NAMES_MAX) {
            relocated.clear();
        }
        tablets.queryStale(TabletId.CATALOG, new CatalogQuery.GetName(resource), CatalogReply.Names.class)
                .flatMap(found -> found.names().stream().findFirst())
                .ifPresent(name -> relocated.put(resource, name));
    }

    /** For callers that have looked a queue up long ago, such as pipes. Empty unless it is known to have relocated. */
    Optional<TabletId> tabletAfterRelocation(ResourceId resource) {
        return Optional.ofNullable(relocated.get(resource))
                .flatMap(this::placed)
                .filter(placed -> placed.resource().equals(resource))
                .map(CatalogReply.Placed::tablet);
    }

    /** The cluster; empty if this node has no replica of the catalog, or if the cluster is not founded yet. */
    public Optional<CatalogReply.Cluster> cluster() {
        OptionalLong index = tablets.appliedIndex(TabletId.CATALOG);
        Described known = described;
        if (known != null && index.equals(OptionalLong.of(known.index()))) {
            return Optional.of(known.cluster());
        }
        Optional<CatalogReply.Cluster> read = tablets.queryStale(
                        TabletId.CATALOG, new CatalogQuery.DescribeCluster(), CatalogReply.Cluster.class)
                .filter(cluster -> !cluster.clusterId().isEmpty());
        if (index.isPresent() && read.isPresent()) {
            described = new Described(index.getAsLong(), read.get());
        }
        return read;
    }

    public Placement placement() {
        return cluster().map(CatalogReply.Cluster::placement).orElse(Placement.INITIAL);
    }

    /** How the cluster was restored; empty until this node has had the catalog. */
    public Optional<CatalogReply.Origin> origin() {
        CatalogReply.Origin known = origin;
        // Only the pause changes within a cluster, and only by its end.
        if ((known == null || known.paused()) && cluster().isPresent()) {
            tablets.queryStale(TabletId.CATALOG, new CatalogQuery.GetOrigin(), CatalogReply.Origin.class)
                    .ifPresent(read -> origin = read);
        }
        return Optional.ofNullable(origin);
    }

    /** The masks of a resource's message ids, which never change within a cluster. Throws before it is known. */
    public CatalogReply.IdMasks idMasks(ResourceId resource) {
        CatalogReply.IdMasks known = idMasks.get(resource);
        if (known != null) {
            return known;
        }

        CatalogReply.IdMasks read = tablets.queryStale(
                        TabletId.CATALOG, new CatalogQuery.GetIdMasks(resource), CatalogReply.IdMasks.class)
                .filter(masks -> tablets.format(TabletId.CATALOG) >= Format.LOWEST_SERVED)
                .orElseThrow(() -> ProposeFailure.unknown("this node has no catalog yet"));
        if (idMasks.size() >= NAMES_MAX) {
            idMasks.clear();
        }
        idMasks.put(resource, read);
        return read;
    }

    /** Forgets the names that an entry of the catalog has changed. */
    public void invalidate(List<ResourceName> changed) {
        changes.incrementAndGet();
        accounts.invalidate();
        changed.forEach(names::remove);
    }

    /** Forgets everything, after a checkpoint has replaced the catalog's rows. */
    public void invalidate() {
        changes.incrementAndGet();
        accounts.invalidate();
        names.clear();
    }

    /**
     * Number of changes of the catalog since this node started. Callers that cache catalog data compare it to detect
     * changes.
     */
    public long changes() {
        return changes.get();
    }

    /** An access key; empty if this node does not know it. */
    public Optional<AccessKey> accessKey(String id) {
        return tablets.queryStale(TabletId.CATALOG, new CatalogQuery.FindKey(id), CatalogReply.Keys.class)
                .flatMap(found -> found.keys().stream().findFirst());
    }

    /** The roles that this node knows. */
    public List<AccessKey> roles() {
        return tablets.queryStale(TabletId.CATALOG, CatalogQuery.ListKeys.ROLES, CatalogReply.Keys.class)
                .map(CatalogReply.Keys::keys)
                .orElse(List.of());
    }

    /** The members as this node's replica has them; empty if it has none. */
    public Optional<Membership> membership() {
        return tablets.queryStale(TabletId.CATALOG, new CatalogQuery.GetMembers())
                .map(reply -> ((CatalogReply.Members) reply).membership());
    }
}
