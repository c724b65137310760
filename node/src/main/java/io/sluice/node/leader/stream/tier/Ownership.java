package io.sluice.node.leader.stream.tier;

import io.sluice.node.leader.stream.tier.ClusterBlocks.StoredObject;
import io.sluice.objects.TierLayout;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongSupplier;

/**
 * Decides who may delete in a cluster's folder: only its one owner, and only while no other cluster reads it. A cluster
 * keeps a lease on each folder that it reads. The lease lasts for the delay of deletions, as its backups do. Methods
 * block.
 */
public final class Ownership {
    private static final long LEASE_MILLIS_MIN = 30_000;
    private static final long RENEWAL_MILLIS_MAX = 600_000;

    private final TierPolicy policy;
    private final MeteredStore store;
    private final ClusterBlocks blocks;
    private final LongSupplier clockMillis;

    /** By folder of another cluster, an object in use. While it is, no other has to be searched. */
    private Map<String, StoredObject> borrowed = Map.of();

    private boolean searched;
    private long renewalMillis;
    private List<String> notices = List.of();

    /** What to do with an object that this cluster no longer needs. */
    public enum Verdict {
        DELETE,
        KEEP_FOR_NOW,
        LEAVE_TO_OWNER
    }

    public Ownership(TierPolicy policy, MeteredStore store, ClusterBlocks blocks, LongSupplier clockMillis) {
        this.policy = policy;
        this.store = store;
        this.blocks = blocks;
        this.clockMillis = clockMillis;
    }

    /** Also completes the adoption of the folder if that is due. Thread-safe. */
    public Verdict decide(String folder) throws IOException {
        String owner = store.findText(TierLayout.owner(folder)).orElse(folder);
        boolean owns = owner.equals(policy.clusterId());
        // A cluster that was taken for gone gets its own folder back, once the adopter's lease has ended.
        if (!owns && !folder.equals(policy.clusterId()) && !adopts(folder, owner)) {
            return Verdict.LEAVE_TO_OWNER;
        }
        if (!otherReaders(folder).isEmpty()) {
            return Verdict.KEEP_FOR_NOW;
        }
        if (!owns) {
            store.putText(TierLayout.owner(folder), policy.clusterId());
        }
        return Verdict.DELETE;
    }

    /** Renews the leases that are due, and returns which clusters depend on each other. For one thread only. */
    public List<String> renew(StoreIdentity identity) throws IOException {
        // Before the search, which fails while a tablet is down.
        if (clockMillis.getAsLong() >= renewalMillis) {
            writeLeases(identity);
        }
        if (!(searched && borrowed.values().stream().allMatch(blocks::isInUse))) {
            Map<String, StoredObject> found = new TreeMap<>();
            blocks.from(ClusterBlocks.Cursor.FIRST)
                    .forEach(object -> found.put(TierLayout.folderOf(object.key()), object));
            found.remove(policy.clusterId());
            borrowed = found;
            searched = true;
            renewalMillis = 0;
            writeLeases(identity);
        }
        return notices;
    }

    private void writeLeases(StoreIdentity identity) throws IOException {
        identity.requireOwn();
        long leaseMillis = Math.max(LEASE_MILLIS_MIN, policy.deleteDelayMillis());
        Set<String> folders = new TreeSet<>(borrowed.keySet());
        folders.add(policy.clusterId());
        List<String> told = new ArrayList<>();
        for (String folder : folders) {
            store.putText(
                    TierLayout.leases(folder) + "/" + policy.clusterId(),
                    Long.toString(clockMillis.getAsLong() + leaseMillis));
            switch (decide(folder)) {
                case LEAVE_TO_OWNER ->
                    told.add("this cluster depends on objects of the cluster " + folder
                            + "; 'sluice tier detach' copies them");
                case KEEP_FOR_NOW ->
                    told.add("no object in " + folder + " is deleted while these clusters have a lease on it: "
                            + otherReaders(folder));
                case DELETE -> {}
            }
        }
        notices = told;
        renewalMillis = clockMillis.getAsLong() + Math.min(RENEWAL_MILLIS_MAX, leaseMillis / 4);
    }

    /** A restored cluster often has a copy of its original's settings. Those never name the original itself. */
    private boolean adopts(String folder, String owner) {
        List<String> adopted = policy.adoptedClusters();
        if (!adopted.contains(folder) || !adopted.contains(owner)) {
            return false;
        }
        String origin = blocks.origin();
        return origin.isEmpty() || adopted.contains(origin);
    }

    private List<String> otherReaders(String folder) throws IOException {
        List<String> readers = new ArrayList<>();
        for (String cluster : store.list(TierLayout.leases(folder))) {
            if (!cluster.equals(policy.clusterId())
                    && store.findText(TierLayout.leases(folder) + "/" + cluster)
                            .filter(lease -> TierLayout.leaseEndMillis(lease) > clockMillis.getAsLong())
                            .isPresent()) {
                readers.add(cluster);
            }
        }
        return readers;
    }
}
