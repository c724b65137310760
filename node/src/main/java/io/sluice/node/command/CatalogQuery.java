package io.sluice.node.command;

import io.sluice.codegen.Proto;
import io.sluice.node.model.Format;
import io.sluice.node.model.Limits;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.catalog.AccessKey;

/** Queries of the catalog. */
public sealed interface CatalogQuery extends Query {

    <T, R> R accept(Rules<T, R> rules, T read);

    /** Visitor with one rule per query. */
    interface Rules<T, R> {
        R getOrigin(GetOrigin query, T context);

        R findKey(FindKey query, T read);

        R listKeys(ListKeys query, T read);

        R locate(Locate query, T read);

        R listNames(ListNames query, T read);

        R describeCluster(DescribeCluster query, T read);

        R listSources(ListSources query, T read);

        R findReplacement(FindReplacement query, T read);

        R getMembers(GetMembers query, T context);

        R getIdMasks(GetIdMasks query, T context);

        R getName(GetName query, T context);

        R listHeld(ListHeld query, T context);

        R listAccounts(ListAccounts query, T context);

        R getUsage(GetUsage query, T context);
    }

    /** Reads an access key from the catalog. Replies with {@link CatalogReply.Keys} that has one key or none. */
    record FindKey(String id) implements CatalogQuery {
        @Override
        public <T, R> R accept(Rules<T, R> rules, T read) {
            return rules.findKey(this, read);
        }
    }

    /**
     * Lists access keys in the catalog by id. Replies with {@link CatalogReply.Keys}.
     *
     * @param after only keys with a greater id; empty to start at the first
     */
    record ListKeys(String after, int keysMax) implements CatalogQuery {
        public static final ListKeys ROLES = new ListKeys(AccessKey.ROLE_PREFIX, Limits.ROLES_MAX);

        @Override
        public <T, R> R accept(Rules<T, R> rules, T read) {
            return rules.listKeys(this, read);
        }
    }

    /** Finds an active resource in the catalog by name. Replies with {@link CatalogReply.Placed} or rejects. */
    record Locate(@Proto(inline = true) ResourceName name) implements CatalogQuery {

        @Override
        public <T, R> R accept(Rules<T, R> rules, T read) {
            return rules.locate(this, read);
        }
    }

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


        @Override
        public <T, R> R accept(Rules<T, R> rules, T read) {
            return rules.listNames(this, read);
        }
    }

    /** Reads the cluster's nodes and tablets from the catalog. Replies with {@link CatalogReply.Cluster}. */
    record DescribeCluster() implements CatalogQuery {
        @Override
        public <T, R> R accept(Rules<T, R> rules, T read) {
            return rules.describeCluster(this, read);
        }
    }

    /**
     * Lists the active resources that use the target as their dead-letter queue, by name. Reads the catalog and replies
     * with {@link CatalogReply.Names}.
     *
     * @param after only greater names; empty to start at the first
     */
    record ListSources(ResourceId target, String after, int namesMax) implements CatalogQuery {
        @Override
        public <T, R> R accept(Rules<T, R> rules, T read) {
            return rules.listSources(this, read);
        }
    }

    /**
     * Finds the active resource that now has a name, in the catalog. Kind and account are those of {@code neighbour}.
     * Replies with {@link CatalogReply.Placed} or rejects.
     */
    @Proto("find_heir")
    record FindReplacement(ResourceId neighbour, String name) implements CatalogQuery {
        @Override
        public <T, R> R accept(Rules<T, R> rules, T read) {
            return rules.findReplacement(this, read);
        }
    }

    /** Reads the members. */
    record GetMembers() implements CatalogQuery {


        @Override
        public <T, R> R accept(Rules<T, R> rules, T context) {
            return rules.getMembers(this, context);
        }
    }

    /** Reads the masks of a resource's message ids. Replies with {@link CatalogReply.IdMasks}. */
    record GetIdMasks(ResourceId resource) implements CatalogQuery {
        /** Asks for the masks that resources begin with, by their numbers. */
        public static final ResourceId ALL = new ResourceId(0);


        @Override
        public <T, R> R accept(Rules<T, R> rules, T context) {
            return rules.getIdMasks(this, context);
        }
    }

    /** Replies with {@link CatalogReply.Names} that has the resource's name, or none. */
    record GetName(ResourceId resource) implements CatalogQuery {

        @Override
        public <T, R> R accept(Rules<T, R> rules, T context) {
            return rules.getName(this, context);
        }
    }

    /** Replies with the {@link CatalogReply.Names} of the resources with data on a tablet, up to 10,000. */
    record ListHeld(TabletId tablet) implements CatalogQuery {
        public static final int NAMES_MAX = 10_000;


        @Override
        public boolean scans() {
            return true;
        }

        @Override
        public <T, R> R accept(Rules<T, R> rules, T context) {
            return rules.listHeld(this, context);
        }
    }

    /** Replies with {@link CatalogReply.Origin}. */
    record GetOrigin() implements CatalogQuery {

        @Override
        public <T, R> R accept(Rules<T, R> rules, T context) {
            return rules.getOrigin(this, context);
        }
    }

    /** Reads the accounts from an id on. Replies with {@link CatalogReply.Accounts}. */
    record ListAccounts(String from, int countMax) implements CatalogQuery {

        @Override
        public <T, R> R accept(Rules<T, R> rules, T context) {
            return rules.listAccounts(this, context);
        }
    }

    /**
     * Asks for the largest resources and a page of accounts. Replies with {@link CatalogReply.Usage}. The rows give
     * only the accounts; the catalog's leader adds the sizes that it has collected from all tablets.
     *
     * @param account whose resources are wanted; empty for those of all
     */
    record GetUsage(String account, int resourcesMax, String accountsFrom, int accountsMax) implements CatalogQuery {

        @Override
        public <T, R> R accept(Rules<T, R> rules, T context) {
            return rules.getUsage(this, context);
        }
    }
}
