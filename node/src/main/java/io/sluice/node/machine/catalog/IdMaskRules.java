package io.sluice.node.machine.catalog;

import io.sluice.node.command.CatalogQuery;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.machine.part.StoredEpochs;
import io.sluice.node.model.Epochs;
import io.sluice.node.model.ResourceId;
import io.sluice.node.state.Keys;
import io.sluice.node.state.Tx;
import io.sluice.node.state.View;
import io.sluice.node.state.catalog.CatalogTables;
import io.sluice.node.state.catalog.ClusterRow;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A message id is made of a resource's number and a sequence, which every cluster counts alike. So each cluster has a
 * mask that is XORed into the ids of its messages. Messages from before the sixth format, or from before a restore,
 * keep the mask that they had.
 */
public final class IdMaskRules {
    private static final ResourceId ALL = CatalogQuery.GetIdMasks.ALL;

    private IdMaskRules() {}

    /** Gives the cluster's mask to all future resources, unless an earlier one has begun with it. */
    static void beforeNewResource(Tx tx, ClusterRow cluster) {
        if (stored(tx, ALL).isEmpty()) {
            maskNewResources(tx, cluster);
        }
    }

    public static void maskNewResources(Tx tx, ClusterRow cluster) {
        tx.put(CatalogTables.ID_MASKS, new Keys.InResource(ALL, cluster.nextResource()), maskOf(cluster));
    }

    /** Gives the cluster's mask to the sequences from {@code next} on, of those that are counted from {@code first}. */
    public static void maskNewMessages(Tx tx, ClusterRow cluster, ResourceId resource, long first, long next) {
        Keys.InResource beginning = new Keys.InResource(resource, first);
        if (tx.get(CatalogTables.ID_MASKS, beginning).isEmpty()) {
            tx.put(CatalogTables.ID_MASKS, beginning, reply(stored(tx, ALL)).at(resource.value()));
        }
        tx.put(CatalogTables.ID_MASKS, new Keys.InResource(resource, next), maskOf(cluster));
    }

    /** Also right for a resource that this replica has not seen yet, once the replica has the sixth format. */
    static Reply get(View view, ResourceId resource) {
        Optional<ClusterRow> cluster = view.get(CatalogTables.CLUSTER, new Keys.Only());
        if (cluster.isEmpty()) {
            return new Reply.Rejected(RejectionCode.NOT_READY, "the cluster is not formed");
        }
        SortedMap<Long, Long> initial = stored(view, ALL);
        if (initial.isEmpty()) {
            initial.put(cluster.get().nextResource(), maskOf(cluster.get()));
        }
        if (resource.equals(ALL)) {
            return reply(initial);
        }
        SortedMap<Long, Long> masks = stored(view, resource);
        masks.putIfAbsent(0L, reply(initial).at(resource.value()));
        return reply(masks, StoredEpochs.get(view, resource));
    }

    private static CatalogReply.IdMasks reply(SortedMap<Long, Long> masks) {
        return reply(masks, Epochs.NONE);
    }

    private static CatalogReply.IdMasks reply(SortedMap<Long, Long> masks, Epochs epochs) {
        return new CatalogReply.IdMasks(List.copyOf(masks.keySet()), List.copyOf(masks.values()), epochs);
    }

    private static SortedMap<Long, Long> stored(View view, ResourceId resource) {
        SortedMap<Long, Long> masks = new TreeMap<>(Long::compareUnsigned);
        view.scan(
                CatalogTables.ID_MASKS,
                new Keys.InResource(resource, 0),
                new Keys.InResource(resource, -1L),
                (key, mask) -> {
                    masks.put(key.number(), mask);
                    return true;
                });
        return masks;
    }

    /** FNV-1a of the cluster's id, which is random. */
    private static long maskOf(ClusterRow cluster) {
        long hash = cluster.clusterId()
                .chars()
                .asLongStream()
                .reduce(0xcbf29ce484222325L, (sum, next) -> (sum ^ next) * 0x100000001b3L);
        return hash >>> (Long.SIZE - CatalogReply.IdMasks.BITS);
    }
}
