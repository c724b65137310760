package io.sluice.node.command;

import io.sluice.codegen.Proto;
import io.sluice.node.model.Format;
import io.sluice.node.model.Limits;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.catalog.AccessKey;
import io.sluice.node.model.expiry.ExpiredQueue;
import java.util.Optional;

/** Queries of the catalog. */
public sealed interface CatalogQuery extends Query {

    /** Reads an access key from the catalog. Replies with {@link CatalogReply.Keys} that has one key or none. */
    record FindKey(String id) implements CatalogQuery {}

    /**
     * Lists access keys in the catalog by id. Replies with {@link CatalogReply.Keys}.
     *
     * @param after only keys with a greater id; empty to start at the first
     */
    record ListKeys(String after, int keysMax) implements CatalogQuery {
        public static final ListKeys ROLES = new ListKeys(AccessKey.ROLE_PREFIX, Limits.ROLES_MAX);
    }

    /** Finds an active resource in the catalog by name. Replies with {@link CatalogReply.Placed} or rejects. */
    record Locate(@Proto(inline = true) ResourceName name) implements CatalogQuery {}

    /**
     * Lists names of active resources in the catalog, in order. Replies with {@link CatalogReply.Names}.
     *
     * @param after only greater names; empty to start at the first
     * @param skippedMax after passing over so many names that are not active, the reply tells where to resume. Release
     *     0.4 cannot resume and sends 0, for no limit
     */
    record ListNames(ResourceKind kind, String account, String prefix, String after, int namesMax, int skippedMax)
            implements CatalogQuery {

        public ListNames(ResourceKind kind, String account, String prefix, String after, int namesMax) {
            this(kind, account, prefix, after, namesMax, Limits.PAGE_MAX);
        }
    }

    /** Reads the cluster's nodes and tablets from the catalog. Replies with {@link CatalogReply.Cluster}. */
    record DescribeCluster() implements CatalogQuery {}

    /**
     * Lists the active resources that use the target as their dead-letter queue, by name. Reads the catalog and replies
     * with {@link CatalogReply.Names}.
     *
     * @param after only greater names; empty to start at the first
     */
    record ListSources(ResourceId target, String after, int namesMax) implements CatalogQuery {}

    /**
     * Finds the active resource that now has a name, in the catalog. Kind and account are those of {@code neighbour}.
     * Replies with {@link CatalogReply.Placed} or rejects.
     *
     * @param original the resource that had the name; it is found whatever its name, if it is still active
     */
    @Proto("find_heir")
    record FindReplacement(ResourceId neighbour, String name, ResourceId original) implements CatalogQuery {}

    /** Replies with {@link CatalogReply.LastRelocation}. */
    record GetRelocation() implements CatalogQuery {
        @Override
        public int formatMin() {
            return Format.RELOCATIONS;
        }
    }

    /** Reads the members. */
    record GetMembers() implements CatalogQuery {}

    /** Reads the masks of a resource's message ids. Replies with {@link CatalogReply.IdMasks}. */
    record GetIdMasks(ResourceId resource) implements CatalogQuery {
        /** Asks for the masks that resources begin with, by their numbers. */
        public static final ResourceId ALL = new ResourceId(0);
    }

    /** Replies with {@link CatalogReply.Names} that has the resource's name, or none. */
    record GetName(ResourceId resource) implements CatalogQuery {}

    /** Replies with the {@link CatalogReply.Names} of the resources with data on a tablet, up to 10,000. */
    record ListHeld(TabletId tablet) implements CatalogQuery {
        public static final int NAMES_MAX = 10_000;

        @Override
        public boolean scans() {
            return true;
        }
    }

    /** Replies with {@link CatalogReply.Origin}. */
    record GetOrigin() implements CatalogQuery {}

    /** Reads the accounts from an id on. Replies with {@link CatalogReply.Accounts}. */
    record ListAccounts(String from, int countMax) implements CatalogQuery {}

    /**
     * Asks for the largest resources and a page of accounts. Replies with {@link CatalogReply.Usage}. The rows give
     * only the accounts; the catalog's leader adds the sizes that it has collected from all tablets.
     *
     * @param account whose resources are wanted; empty for those of all
     */
    record GetUsage(String account, int resourcesMax, String accountsFrom, int accountsMax) implements CatalogQuery {}

    /** Lists the expired queues that may still have subscriptions. Replies with {@link CatalogReply.Expired}. */
    record ListExpired(Optional<ExpiredQueue> after, int countMax) implements CatalogQuery {
        @Override
        public int formatMin() {
            return Format.QUEUE_EXPIRY;
        }
    }
}
