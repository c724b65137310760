package io.sluice.node.machine.catalog;

import io.sluice.node.command.CatalogCommand;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.machine.ApplyContext;
import io.sluice.node.model.Format;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.quota.AccountState;
import io.sluice.node.model.quota.QueueLimits;
import io.sluice.node.state.Keys;
import io.sluice.node.state.Tx;
import io.sluice.node.state.View;
import io.sluice.node.state.catalog.CatalogTables;
import io.sluice.node.state.catalog.ClusterRow;
import io.sluice.node.state.catalog.ResourceRow;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The quotas of accounts, and the number of their resources.
 *
 * <p>Invariant: an account counts its queues, topics and streams that are not retired and whose number is below the one
 * in {@link CatalogTables#COUNTED_RESOURCES}. That number follows each creation, and catches up after an upgrade.
 */
final class AccountRules {
    private static final Keys.Only ONLY = new Keys.Only();

    /** Sorts after all digits, and before {@link AccountState#DEFAULT}. */
    private static final Keys.Text AFTER_ALL_IDS = new Keys.Text(":");

    private AccountRules() {}

    static Reply setQuota(CatalogCommand.SetQuota command, ApplyContext context) {
        AccountState before = get(context.tx(), command.account());
        put(context.tx(), new AccountState(before.id(), command.quota(), before.resources(), before.reachedBytes()));
        context.catalogChanged();
        return Reply.Done.DONE;
    }

    static Reply setReached(CatalogCommand.SetQuotaReached command, ApplyContext context) {
        AccountState before = get(context.tx(), command.account());
        put(context.tx(), new AccountState(before.id(), before.quota(), before.resources(), command.reachedBytes()));
        context.catalogChanged();
        return Reply.Done.DONE;
    }

    /** Why the account may not have another resource with this name; empty if it may. */
    static Optional<Reply> refusal(View view, ResourceName name) {
        AccountState account = withDefaults(view, name.account());
        long limit = account.quota().resources().orElse(Long.MAX_VALUE);
        if (!isCounted(name) || account.resources() < limit) {
            return Optional.empty();
        }
        return Optional.of(new Reply.Rejected(
                RejectionCode.RESOURCES_QUOTA_REACHED,
                "Account " + account.id() + " has reached its quota of " + limit + " queues, topics and streams."));
    }

    /** The limits that a new resource gets. */
    static QueueLimits defaultLimits(View view, ResourceName name) {
        return name.kind() == ResourceKind.QUEUE
                ? withDefaults(view, name.account()).quota().queueLimits()
                : QueueLimits.NONE;
    }

    /** Counts the resources that are not counted yet, as many as the entry may. */
    static void countResources(ApplyContext context) {
        if (context.moment().format() < Format.QUOTAS || isAllCounted(context.tx())) {
            return;
        }
        Tx tx = context.tx();
        int limit = context.cleanup().limit();
        List<ResourceRow> rows = new ArrayList<>();
        long[] next = {nextResource(tx)};
        tx.scan(
                CatalogTables.RESOURCES,
                new Keys.OfResource(new ResourceId(counted(tx))),
                Keys.OfResource.END,
                (key, row) -> {
                    if (rows.size() == limit) {
                        next[0] = key.resource().value();
                        return false;
                    }
                    return rows.add(row);
                });
        rows.stream().filter(row -> row.state() != ResourceRow.State.RETIRED).forEach(row -> count(tx, row.name(), 1));
        tx.put(CatalogTables.COUNTED_RESOURCES, ONLY, next[0]);
        context.cleanup().spend(rows.size());
    }

    static void retired(Tx tx, ResourceId resource, ResourceName name) {
        if (resource.value() < counted(tx)) {
            count(tx, name, -1);
        }
    }

    static CatalogReply.Accounts list(View view, String from, int countMax) {
        List<AccountState> accounts = new ArrayList<>();
        if (countMax > 0 && from.compareTo(AFTER_ALL_IDS.value()) < 0) {
            view.scan(
                    CatalogTables.ACCOUNTS,
                    new Keys.Text(from),
                    AFTER_ALL_IDS,
                    (key, account) -> accounts.add(account) && accounts.size() < countMax);
        }
        return new CatalogReply.Accounts(
                accounts, get(view, AccountState.DEFAULT).quota(), isAllCounted(view));
    }

    /** The hidden resources of pipes are bounded by the number of pipes. */
    private static boolean isCounted(ResourceName name) {
        return name.kind() == ResourceKind.QUEUE
                || name.kind() == ResourceKind.TOPIC
                || name.kind() == ResourceKind.STREAM;
    }

    private static void count(Tx tx, ResourceName name, int change) {
        if (isCounted(name)) {
            AccountState before = get(tx, name.account());
            put(tx, new AccountState(before.id(), before.quota(), before.resources() + change, before.reachedBytes()));
        }
    }

    private static boolean isAllCounted(View view) {
        return counted(view) >= nextResource(view);
    }

    private static long counted(View view) {
        return view.get(CatalogTables.COUNTED_RESOURCES, ONLY).orElse(1L);
    }

    private static long nextResource(View view) {
        return view.get(CatalogTables.CLUSTER, ONLY)
                .map(ClusterRow::nextResource)
                .orElse(1L);
    }

    private static AccountState withDefaults(View view, String id) {
        return get(view, id).withDefaults(get(view, AccountState.DEFAULT).quota());
    }

    private static AccountState get(View view, String id) {
        return view.get(CatalogTables.ACCOUNTS, new Keys.Text(id)).orElseGet(() -> AccountState.unused(id));
    }

    private static void put(Tx tx, AccountState account) {
        if (account.equals(AccountState.unused(account.id()))) {
            tx.delete(CatalogTables.ACCOUNTS, new Keys.Text(account.id()));
        } else {
            tx.put(CatalogTables.ACCOUNTS, new Keys.Text(account.id()), account);
        }
    }
}
