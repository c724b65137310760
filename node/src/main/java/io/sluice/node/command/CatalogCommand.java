package io.sluice.node.command;

import io.sluice.codegen.Proto;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.Format;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.catalog.AccessKey;
import io.sluice.node.model.catalog.EncryptionKeys;
import io.sluice.node.model.catalog.Membership;
import io.sluice.node.model.catalog.Placement;
import io.sluice.node.model.catalog.ReplicaSet;
import io.sluice.node.model.expiry.ExpiredQueue;
import io.sluice.node.model.quota.Quota;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Commands of the catalog, tablet 0. */
public sealed interface CatalogCommand extends Command {

    /**
     * Records the cluster's identity. Has no effect if the cluster is already formed.
     *
     * @param clusterId random identifier of the cluster
     * @param secret 32 random bytes in hex, the key that signs receipt handles
     * @param nodes the members; each begins with a replica of every tablet
     * @param dataTablets initial number of data tablets
     */
    record Form(String clusterId, String secret, List<NodeId> nodes, int dataTablets) implements CatalogCommand {
        public Form {
            nodes = List.copyOf(nodes);
        }
    }

    /**
     * Assigns a number and a tablet to a name, or returns those that it already has. The resource becomes visible with
     * {@link Activate}. Replies with {@link CatalogReply.Placed}, or rejects a recently deleted name.
     *
     * @param early true to reuse a name within 60 seconds of its deletion, which is otherwise rejected (AWS)
     */
    record Reserve(@Proto(inline = true) ResourceName name, boolean early) implements CatalogCommand {
        /** Rejects recently deleted names, as AWS does. */
        public Reserve(ResourceName name) {
            this(name, false);
        }

        @Override
        public boolean addsData() {
            return true;
        }
    }

    /** Makes a reserved resource visible, after its tablet has created it. */
    record Activate(ResourceId resource) implements CatalogCommand {}

    /** Retires a reserved stream that a quota has refused, unless another call has defined it meanwhile. */
    record CancelReservation(ResourceId resource) implements CatalogCommand {
        @Override
        public int formatMin() {
            return Format.PIPE_AND_SHARD_QUOTAS;
        }
    }

    /** Hides a resource and blocks its name. Its rows are deleted afterwards. */
    record Retire(ResourceId resource) implements CatalogCommand {}

    /** Removes a retired resource from the catalog after its rows were deleted. */
    record Forget(ResourceId resource) implements CatalogCommand {}

    /** Adds data tablets. Replies with {@link CatalogReply.TabletsAdded}. */
    record AddTablets(int count) implements CatalogCommand {
        @Override
        public boolean addsData() {
            return true;
        }
    }

    /** Records that a node has created its replica of a tablet, so that the node never creates an empty one again. */
    record ConfirmReplica(TabletId tablet, NodeId node) implements CatalogCommand {}

    /** Excludes a node from leadership, or allows it again. */
    record SetDraining(NodeId node, boolean draining) implements CatalogCommand {}

    /**
     * Reserves one of the account's active move tasks for a resource, or rejects if the limit is reached. The
     * reservation lasts until the resource's tablet reports the end of the task, or one minute if the tablet reports
     * nothing.
     */
    record ReserveMove(ResourceId resource) implements CatalogCommand {
        @Override
        public boolean addsData() {
            return true;
        }
    }

    /** Removes expired name blocks, a bounded number per command. */
    record Unblock() implements CatalogCommand {}

    /** Stores a new access key. Replies with {@link CatalogReply.Keys} that contains it, or rejects. */
    record PutKey(@Proto(inline = true) AccessKey key) implements CatalogCommand {

        @Override
        public boolean addsData() {
            return true;
        }
    }

    /** Deletes an access key. */
    record DropKey(String id) implements CatalogCommand {}

    /** Records the use of access keys. Unknown ids are ignored. */
    record NoteKeyUses(List<String> ids) implements CatalogCommand {
        public NoteKeyUses {
            ids = List.copyOf(ids);
        }
    }

    /** Replaces the members. Rejected unless the epoch follows the stored one. */
    record SetMembers(Membership membership) implements CatalogCommand {}

    /** Replaces the placement if its epoch is the stored one. Replies with {@link CatalogReply.TabletsAdded}. */
    record SetPlacement(Placement placement, int addedTablets) implements CatalogCommand {}

    /** Like {@link Reserve}, but a new resource takes so many spare tablets for itself. */
    record ReserveDedicated(@Proto(inline = true) ResourceName name, boolean early, int tablets)
            implements CatalogCommand {

        @Override
        public boolean addsData() {
            return true;
        }

        @Override
        public boolean takesSpareTablets() {
            return true;
        }
    }

    /** Lets topics call their outside endpoints, for which they wait after a restore. Idempotent. */
    record EndRestorePause() implements CatalogCommand {
        @Override
        public int formatMin() {
            return Format.HARMLESS_RESTORES;
        }
    }

    /** Replaces the keys of encryption at rest. Rejected unless the epoch follows the stored one. */
    record SetEncryptionKeys(EncryptionKeys keys) implements CatalogCommand {}

    /**
     * Begins a tablet again on the given voters, and deletes what it held. Rejected unless the placement has that
     * epoch. Replies with {@link CatalogReply.TabletsAdded}, or with {@link CatalogReply.Abandoning} if the catalog
     * has more resources than one command looks at.
     */
    record AbandonTablet(long epoch, ReplicaSet set, ResourceId from) implements CatalogCommand {
        public AbandonTablet(long epoch, ReplicaSet set) {
            this(epoch, set, new ResourceId(0));
        }
    }

    /** Replaces the stored secret of an access key by its encryption, unless the key was created again meanwhile. */
    record EncryptSecret(String id, long createdMillis, Bytes secret) implements CatalogCommand {}

    /** Replaces the quota of an account, or the default. */
    record SetQuota(String account, Quota quota) implements CatalogCommand {
        @Override
        public int formatMin() {
            return quota.formatMin();
        }
    }

    /** Records the quota on bytes that an account has reached; 0 once it has room again. */
    record SetQuotaReached(String account, long reachedBytes) implements CatalogCommand {}

    /** Counts a bounded number of the resources and shards from earlier formats towards their accounts. */
    record CountResources() implements CatalogCommand {}

    /**
     * Records the relocation of a queue. Replies with {@link CatalogReply.LastRelocation}, which is empty if the queue
     * is there already.
     *
     * @param target absent for a spare tablet if {@code dedicated}, and otherwise for the emptiest shared one
     * @param totalBytes absent to record nothing, and get the {@link CatalogReply.RelocationTarget} instead
     */
    record BeginRelocation(ResourceId resource, boolean dedicated, Optional<TabletId> target, OptionalLong totalBytes)
            implements CatalogCommand {
        @Override
        public int formatMin() {
            return Format.RELOCATIONS;
        }

        @Override
        public boolean takesSpareTablets() {
            return dedicated;
        }
    }

    /** Records that a running relocation shall end. Replies with {@link CatalogReply.LastRelocation}. */
    record CancelRelocation(long number, String reason) implements CatalogCommand {
        @Override
        public int formatMin() {
            return Format.RELOCATIONS;
        }
    }

    /**
     * Records how a relocation has ended on its tablets.
     *
     * @param holder absent if neither has the queue, because it was deleted or its tablet was abandoned
     */
    record EndRelocation(long number, Optional<TabletId> holder, String reason) implements CatalogCommand {
        @Override
        public int formatMin() {
            return Format.RELOCATIONS;
        }
    }

    /** Keeps the name of an expired queue from new queues for a while longer. Rejects if one has taken it. */
    record HoldExpiredName(ExpiredQueue expired) implements CatalogCommand {
        @Override
        public int formatMin() {
            return Format.QUEUE_EXPIRY;
        }
    }

    /** Frees the name of an expired queue whose subscriptions have ended. Rejects if a new queue has taken it. */
    record EndExpiry(ExpiredQueue expired) implements CatalogCommand {
        @Override
        public int formatMin() {
            return Format.QUEUE_EXPIRY;
        }
    }
}
