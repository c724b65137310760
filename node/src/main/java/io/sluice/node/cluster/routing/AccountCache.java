package io.sluice.node.cluster.routing;

import io.sluice.node.command.CatalogQuery;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.quota.AccountState;
import io.sluice.node.raft.api.Tablets;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Finds the accounts that own resources, with their quotas, in this node's replica of the catalog. Thread-safe. */
public final class AccountCache {
    private static final int RESOURCES_MAX = 50_000;

    private final Tablets tablets;

    /** A resource never changes its account. */
    private final Map<ResourceId, String> owners = new ConcurrentHashMap<>();

    /** Replaced after each change of the catalog, so that a slow reader puts its old row into a discarded map. */
    private volatile Map<String, AccountState> accounts = new ConcurrentHashMap<>();

    AccountCache(Tablets tablets) {
        this.tablets = tablets;
    }

    /** The owner with the limits that hold for it; empty while the replica does not have the resource. */
    public Optional<AccountState> ownerOf(ResourceId resource) {
        return Optional.ofNullable(owners.get(resource))
                .or(() -> readOwner(resource))
                .flatMap(this::account);
    }

    void invalidate() {
        accounts = new ConcurrentHashMap<>();
    }

    private Optional<String> readOwner(ResourceId resource) {
        Optional<String> owner = tablets.queryStale(
                        TabletId.CATALOG, new CatalogQuery.GetName(resource), CatalogReply.Names.class)
                .flatMap(found -> found.names().stream().findFirst())
                .map(ResourceName::account);
        if (owners.size() >= RESOURCES_MAX) {
            owners.clear();
            invalidate();
        }
        owner.ifPresent(id -> owners.put(resource, id));
        return owner;
    }

    private Optional<AccountState> account(String id) {
        Map<String, AccountState> current = accounts;
        AccountState known = current.get(id);
        if (known != null) {
            return Optional.of(known);
        }
        Optional<AccountState> read = tablets.queryStale(
                        TabletId.CATALOG, new CatalogQuery.ListAccounts(id, 1), CatalogReply.Accounts.class)
                .map(page -> page.find(id).withDefaults(page.defaultQuota()));
        read.ifPresent(account -> current.put(id, account));
        return read;
    }
}
