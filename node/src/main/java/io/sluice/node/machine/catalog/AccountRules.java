package io.sluice.node.machine.catalog;

import io.sluice.node.command.CatalogCommand;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.machine.ApplyContext;
import io.sluice.node.machine.part.StoredPlacement;
import io.sluice.node.machine.quota.ShardQuota;
import io.sluice.node.machine.quota.StoredAccounts;
import io.sluice.node.model.Format;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.catalog.DedicatedTablet;
import io.sluice.node.model.quota.AccountState;
import io.sluice.node.model.quota.AccountUsage;
import io.sluice.node.model.quota.QueueLimits;
import io.sluice.node.state.Keys;
import io.sluice.node.state.Tx;
import io.sluice.node.state.View;
import io.sluice.node.state.catalog.CatalogTables;
import io.sluice.node.state.catalog.ClusterRow;
import io.sluice.node.state.catalog.ResourceRow;
import io.sluice.node.state.stream.StreamTables;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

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
        StoredAccounts.change(context.tx(), command.account(), account -> account.withQuota(command.quota()));
        context.catalogChanged();
        return Reply.Done.DONE;
    }

    static Reply setReached(CatalogCommand.SetQuotaReached command, ApplyContext context) {
        StoredAccounts.change(
                context.tx(), command.account(), account -> account.withReachedBytes(command.reachedBytes()));
        context.catalogChanged();
        return Reply.Done.DONE;
    }

    /** Why the account may not have another resource with this name; empty if it may. */
    static Optional<Reply> refusal(View view, ResourceName name) {
        AccountState account = StoredAccounts.withDefaults(view, name.account());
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
                ? StoredAccounts.withDefaults(view, name.account()).quota().queueLimits()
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
        ShardQuota.retired(tx, resource, name);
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
                accounts,
                StoredAccounts.get(view, AccountState.DEFAULT).quota(),
                isAllCounted(view) && ShardQuota.isAllCounted(view));
    }

    /** Pipes and dedicated tablets are few, so they are counted for each query. The sizes stay 0. */
    static CatalogReply.Usage usage(View view, String from, int countMax) {
        CatalogReply.Accounts page = list(view, from, countMax);
        SortedMap<String, Long> pipes = new TreeMap<>();
        view.scan(
                StreamTables.PIPES,
                new Keys.TextIn(Keys.OfResource.FIRST.resource(), ""),
                new Keys.TextIn(Keys.OfResource.END.resource(), ""),
                (key, pipe) -> {
                    pipes.merge(pipe.account(), 1L, Long::sum);
                    return true;
                });
        SortedMap<String, Long> tablets = new TreeMap<>();
        for (DedicatedTablet tablet : StoredPlacement.get(view).dedicated()) {
            view.get(CatalogTables.RESOURCES, new Keys.OfResource(tablet.owner()))
                    .ifPresent(owner -> tablets.merge(owner.name().account(), 1L, Long::sum));
        }
        List<AccountUsage> accounts = page.accounts().stream()
                .map(one -> new AccountUsage(
                        one, 0, 0, pipes.getOrDefault(one.id(), 0L), tablets.getOrDefault(one.id(), 0L)))
                .toList();
        return new CatalogReply.Usage(List.of(), accounts, page.defaultQuota(), !page.counted());
    }

    /** The hidden resources of pipes are bounded by the number of pipes. */
    private static boolean isCounted(ResourceName name) {
        return name.kind() == ResourceKind.QUEUE
                || name.kind() == ResourceKind.TOPIC
                || name.kind() == ResourceKind.STREAM;
    }

    private static void count(Tx tx, ResourceName name, int change) {
        if (isCounted(name)) {
            StoredAccounts.change(tx, name.account(), account -> account.plus(change, 0));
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
}
