package io.sluice.node.command;

import io.sluice.codegen.Proto;
import io.sluice.node.model.Downtimes;
import io.sluice.node.model.Epochs;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.catalog.AccessKey;
import io.sluice.node.model.catalog.EncryptionKeys;
import io.sluice.node.model.catalog.KnownTablet;
import io.sluice.node.model.catalog.Membership;
import io.sluice.node.model.catalog.Placement;
import io.sluice.node.model.catalog.Relocation;
import io.sluice.node.model.expiry.ExpiredQueue;
import io.sluice.node.model.quota.AccountState;
import io.sluice.node.model.quota.AccountUsage;
import io.sluice.node.model.quota.QueueLimits;
import io.sluice.node.model.quota.Quota;
import io.sluice.node.model.quota.ResourceUsage;
import java.util.List;
import java.util.Optional;

/** Replies of the catalog. */
public sealed interface CatalogReply extends Reply {

    /**
     * Number, tablet and state of a resource.
     *
     * @param defaultLimits of a queue that is being created: those that its account gives to new queues
     * @param relocation number of the one that has brought it to its tablet; 0 for none
     * @param relocatingTo the target of its running relocation; only told to queries
     */
    record Placed(
            ResourceId resource,
            TabletId tablet,
            boolean active,
            @Proto(absent = "NONE") QueueLimits defaultLimits,
            long relocation,
            Optional<TabletId> relocatingTo)
            implements CatalogReply {
        public Placed(ResourceId resource, TabletId tablet, boolean active, QueueLimits defaultLimits) {
            this(resource, tablet, active, defaultLimits, 0, Optional.empty());
        }

        public Placed(ResourceId resource, TabletId tablet, boolean active) {
            this(resource, tablet, active, QueueLimits.NONE);
        }
    }

    /**
     * A page of names.
     *
     * @param more whether greater names exist; unknown if the listing was interrupted
     * @param resumeAfter the last name that an interrupted listing has looked at; empty if the page is complete
     */
    record Names(List<ResourceName> names, boolean more, String resumeAfter) implements CatalogReply {

        public Names(List<ResourceName> names, boolean more) {
            this(names, more, "");
        }

        public Names {
            names = List.copyOf(names);
        }
    }

    /** A page of access keys by id; {@code more} is true if greater ids exist. */
    record Keys(List<AccessKey> keys, boolean more) implements CatalogReply {

        public Keys {
            keys = List.copyOf(keys);
        }
    }

    /** A node of the cluster. */
    record Member(NodeId node, boolean draining) {}

    /** A retired resource and a tablet that may still have rows of it. All its tablets are listed together. */
    @Proto(unused = {"active", "default_limits", "relocation", "relocating_to"})
    record Retired(ResourceId resource, TabletId tablet) {}

    /**
     * The cluster as the catalog knows it. An empty id means that the cluster is not formed.
     *
     * @param unblockable true if {@link CatalogCommand.Unblock} has names to unblock
     */
    record Cluster(
            String clusterId,
            String secret,
            List<Member> members,
            List<KnownTablet> tablets,
            List<Retired> retired,
            boolean unblockable,
            Placement placement,
            EncryptionKeys encryptionKeys)
            implements CatalogReply {
        public Cluster {
            members = List.copyOf(members);
            tablets = List.copyOf(tablets);
            retired = List.copyOf(retired);
        }
    }

    /** Numbers of the new tablets. */
    record TabletsAdded(List<TabletId> tablets) implements CatalogReply {

        public TabletsAdded {
            tablets = List.copyOf(tablets);
        }
    }

    /** The members. Epoch 0 and none if they have never changed. */
    record Members(Membership membership) implements CatalogReply {}

    /**
     * What makes a resource's message ids and sequence numbers differ from those of other clusters. Each mask holds
     * from its start to the next start, in unsigned order. Before the first, the mask is 0.
     */
    record IdMasks(
            List<Long> starts,
            List<Long> masks,
            @Proto(inline = true) Epochs epochs) implements CatalogReply {
        public static final int BITS = 58;
        public static final IdMasks NONE = new IdMasks(List.of(), List.of(), Epochs.NONE);

        public IdMasks {
            starts = List.copyOf(starts);
            masks = List.copyOf(masks);
        }

        public long at(long number) {
            long mask = 0;
            for (int i = 0; i < starts.size() && Long.compareUnsigned(starts.get(i), number) <= 0; i++) {
                mask = masks.get(i);
            }
            return mask;
        }
    }

    /**
     * How this cluster was restored.
     *
     * @param clusterId the cluster that it was restored from; empty if none is known
     * @param paused whether topics still wait with their outside deliveries
     */
    record Origin(String clusterId, @Proto(inline = true) Downtimes downtimes, boolean paused) implements CatalogReply {
        public static final Origin NONE = new Origin("", Downtimes.NONE, false);
    }

    /** The tablet is not abandoned yet: repeat the command from this resource on. */
    record Abandoning(ResourceId next) implements CatalogReply {}

    /**
     * A page of accounts, in the order of their ids.
     *
     * @param counted false while resources from earlier formats are missing from the counts
     */
    record Accounts(List<AccountState> accounts, Quota defaultQuota, boolean counted) implements CatalogReply {
        public Accounts {
            accounts = List.copyOf(accounts);
        }

        /** The account with which this page was asked to begin. */
        public AccountState find(String id) {
            return accounts.stream()
                    .filter(account -> account.id().equals(id))
                    .findFirst()
                    .orElseGet(() -> AccountState.unused(id));
        }
    }

    /** The largest resources, and a page of accounts in the order of their ids. */
    record Usage(List<ResourceUsage> resources, List<AccountUsage> accounts, Quota defaultQuota, boolean incomplete)
            implements CatalogReply {
        public Usage {
            resources = List.copyOf(resources);
            accounts = List.copyOf(accounts);
        }
    }

    /** The running relocation, or else the last one. */
    record LastRelocation(Optional<Relocation> relocation) implements CatalogReply {}

    /** The tablet that a relocation would go to. Nothing has changed. */
    record RelocationTarget(TabletId tablet) implements CatalogReply {}

    /** A page of expired queues, by account and name. */
    record Expired(List<ExpiredQueue> queues) implements CatalogReply {
        public Expired {
            queues = List.copyOf(queues);
        }
    }
}
