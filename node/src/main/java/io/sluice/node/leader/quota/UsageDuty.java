package io.sluice.node.leader.quota;

import io.sluice.node.command.CatalogCommand;
import io.sluice.node.command.CatalogQuery;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.command.QueueQuery;
import io.sluice.node.command.QueueReply;
import io.sluice.node.command.Reply;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.quota.AccountState;
import io.sluice.node.model.quota.AccountUsage;
import io.sluice.node.model.quota.ResourceUsage;
import io.sluice.node.raft.api.ProposeFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The work of the catalog's leader for quotas: measures what accounts store, and records in the catalog which of them
 * have reached their quota on bytes, or have room again. Only these changes are logged. Thread-safe.
 */
public final class UsageDuty {
    /** Writes resume below this share of the quota, so that they do not stop and start with each round. */
    static final int RESUME_PERCENT = 95;

    private static final Logger LOG = LoggerFactory.getLogger(UsageDuty.class);

    /** A survey is reused for so long, and for longer if it was large: a million resources are read once a minute. */
    private static final long REUSE_MILLIS_MIN = 1_000;

    private static final long REUSE_MILLIS_PER_PAGE = 50;

    private static final int ACCOUNTS_PER_PAGE = 1_000;

    /** Commands of each kind in one round; the next round goes on. */
    private static final int COMMANDS_MAX = 100;

    private final ClusterReader cluster;
    private final LongSupplier clockMillis;
    private final Executor executor;
    private final int dedicatedTablets;
    private UsageSurvey survey;
    private Optional<Usage> latest = Optional.empty();
    private long latestMillis;

    /** What a round has found, for the metrics. Its accounts have the limits that hold for them. */
    public interface Observer {
        void largest(List<ResourceUsage> resources);

        void account(AccountUsage account);
    }

    /**
     * @param clockMillis monotonic
     * @param executor answers queries, which may block
     * @param dedicatedTablets those of an account whose quota has no value for them
     */
    public UsageDuty(ClusterReader cluster, LongSupplier clockMillis, Executor executor, int dedicatedTablets) {
        this.dedicatedTablets = dedicatedTablets;
        this.cluster = cluster;
        this.clockMillis = clockMillis;
        this.executor = executor;
        this.survey = new UsageSurvey(cluster);
    }

    /** Runs one round. Blocks; does nothing on a node that does not lead the catalog. */
    public void round(Observer observer) {
        if (!cluster.isInCharge()) {
            forget();
            return;
        }
        for (int i = 0;
                i < COMMANDS_MAX && !((CatalogReply.Accounts) ask(new CatalogQuery.ListAccounts("", 0))).counted();
                i++) {
            cluster.executeInCatalog(new CatalogCommand.CountResources());
        }
        Usage usage = current();
        observer.largest(usage.largest());
        List<CatalogCommand.SetQuotaReached> changes = new ArrayList<>();
        List<AccountUsage> page;
        String from = "";
        do {
            var rows = (CatalogReply.Usage) ask(new CatalogQuery.GetUsage("", 0, from, ACCOUNTS_PER_PAGE));
            page = usage.accounts(rows.accounts(), from, ACCOUNTS_PER_PAGE);
            for (AccountUsage one : page) {
                AccountUsage limited = one.withDefaults(rows.defaultQuota().orDedicatedTablets(dedicatedTablets));
                AccountState account = limited.account();
                observer.account(limited);
                change(account, one.bytes(), usage.settled())
                        .filter(any -> changes.size() < COMMANDS_MAX)
                        .ifPresent(changes::add);
                from = account.id() + " ";
            }
        } while (page.size() == ACCOUNTS_PER_PAGE);
        changes.forEach(this::record);
    }

    /** Adds the sizes to the answer that the catalog's rows give. */
    CompletableFuture<Reply> answer(CatalogQuery.GetUsage query, CatalogReply.Usage rows) {
        return CompletableFuture.supplyAsync(() -> answer(query, rows, current()), executor);
    }

    private Reply answer(CatalogQuery.GetUsage query, CatalogReply.Usage rows, Usage usage) {
        List<ResourceUsage> resources = usage.largest().stream()
                .filter(one -> query.account().isEmpty() || one.name().account().equals(query.account()))
                .limit(query.resourcesMax())
                .map(this::withAge)
                .toList();

        boolean mayLackResources = resources.size() < query.resourcesMax() && !usage.hasAllResources();
        return new CatalogReply.Usage(
                resources,
                usage.accounts(rows.accounts(), query.accountsFrom(), query.accountsMax()),
                rows.defaultQuota(),
                rows.incomplete() || !usage.complete() || mayLackResources);
    }

    /** Only journals know their oldest record without a search, so a queue is asked for it when it is listed. */
    private ResourceUsage withAge(ResourceUsage one) {
        if (one.name().kind() != ResourceKind.QUEUE) {
            return one;
        }
        return cluster.query(TabletId.CATALOG, new CatalogQuery.Locate(one.name()))
                .flatMap(found -> found instanceof CatalogReply.Placed placed
                        ? cluster.query(
                                placed.tablet(),
                                new QueueQuery.DescribeQueue(one.size().resource()))
                        : Optional.empty())
                .map(found -> found instanceof QueueReply.QueueDescribed described ? described.oldestMillis() : 0L)
                .filter(millis -> millis > 0)
                .map(millis ->
                        new ResourceUsage(one.name(), one.size().withOldestMillis(millis), one.growthBytesPerMinute()))
                .orElse(one);
    }

    private static Optional<CatalogCommand.SetQuotaReached> change(AccountState account, long bytes, boolean settled) {
        long quota = account.quota().bytes().orElse(Long.MAX_VALUE);
        boolean over = bytes >= quota || (account.isOverQuota() && (!settled || bytes * 100 >= quota * RESUME_PERCENT));
        long reached = over ? quota : 0;
        return reached == account.reachedBytes()
                ? Optional.empty()
                : Optional.of(new CatalogCommand.SetQuotaReached(account.id(), reached));
    }

    private void record(CatalogCommand.SetQuotaReached change) {
        cluster.executeInCatalog(change);
        if (change.reachedBytes() > 0) {
            LOG.warn(
                    "an account has reached its quota, refusing its writes account={} bytes={}",
                    change.account(),
                    change.reachedBytes());
        } else {
            LOG.info("an account is below its quota again account={}", change.account());
        }
    }

    private Reply ask(CatalogQuery query) {
        return cluster.query(TabletId.CATALOG, query)
                .orElseThrow(() -> ProposeFailure.unknown("the catalog does not answer"));
    }

    private synchronized Usage current() {
        long nowMillis = clockMillis.getAsLong();
        latest = latest.filter(last ->
                nowMillis - latestMillis < Math.max(REUSE_MILLIS_MIN, REUSE_MILLIS_PER_PAGE * last.furtherPages()));
        if (latest.isPresent()) {
            return latest.get();
        }
        Usage taken = survey.take(nowMillis);
        latest = Optional.of(taken);
        latestMillis = nowMillis;
        return taken;
    }

    private synchronized void forget() {
        survey = new UsageSurvey(cluster);
        latest = Optional.empty();
    }
}
