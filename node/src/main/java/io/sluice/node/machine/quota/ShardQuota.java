package io.sluice.node.machine.quota;

import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.machine.ApplyContext;
import io.sluice.node.model.Format;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.quota.AccountState;
import io.sluice.node.state.Keys;
import io.sluice.node.state.Tx;
import io.sluice.node.state.View;
import io.sluice.node.state.catalog.CatalogTables;
import io.sluice.node.state.catalog.ResourceRow;
import io.sluice.node.state.stream.StreamTables;
import io.sluice.node.state.tablet.TabletTables;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Counts the open shards of accounts, and holds them to their quotas. A reshard counts from its beginning.
 *
 * <p>Invariant: the shards of an account are the sum of its streams' rows in {@link CatalogTables#COUNTED_SHARDS}.
 * Retired streams have none, and those of earlier formats get theirs step by step.
 */
public final class ShardQuota {
    private static final Keys.Only ONLY = new Keys.Only();

    private ShardQuota() {}

    /** Why a stream may not change its number of open shards; empty if it may. Fewer are always allowed. */
    public static Optional<Reply> refusal(ResourceId stream, int before, int after, ApplyContext context) {
        if (after <= before || !counts(context)) {
            return Optional.empty();
        }
        return accountOf(context.tx(), stream).flatMap(id -> {
            AccountState account = StoredAccounts.withDefaults(context.tx(), id);
            long wanted = account.shards() - counted(context.tx(), stream).orElse(0L) + after;
            long limit = account.quota().shards().orElse(Long.MAX_VALUE);
            return wanted <= limit
                    ? Optional.empty()
                    : Optional.of(new Reply.Rejected(
                            RejectionCode.SHARDS_QUOTA_REACHED,
                            "Account " + id + " would have " + wanted + " open shards, and its quota is " + limit
                                    + "."));
        });
    }

    /** Records how many open shards a stream has, or will have after its reshard. */
    public static void set(ResourceId stream, int open, ApplyContext context) {
        Tx tx = context.tx();
        long more = open - counted(tx, stream).orElse(0L);
        if (more != 0 && counts(context)) {
            accountOf(tx, stream).ifPresent(id -> {
                tx.put(CatalogTables.COUNTED_SHARDS, new Keys.OfResource(stream), (long) open);
                StoredAccounts.change(tx, id, account -> account.plus(0, more));
            });
        }
    }

    public static void retired(Tx tx, ResourceId resource, ResourceName name) {
        counted(tx, resource).ifPresent(open -> {
            tx.delete(CatalogTables.COUNTED_SHARDS, new Keys.OfResource(resource));
            StoredAccounts.change(tx, name.account(), account -> account.plus(0, -open));
        });
    }

    /** Counts the streams that may not be counted yet, as many as the entry may. */
    public static void countStreams(ApplyContext context) {
        if (!counts(context)) {
            return;
        }
        SortedMap<ResourceId, Integer> streams =
                uncounted(context.tx(), context.cleanup().limit());
        streams.forEach((stream, open) -> {
            if (counted(context.tx(), stream).isEmpty()) {
                set(stream, open, context);
            }
        });
        if (!streams.isEmpty()) {
            context.tx()
                    .put(CatalogTables.COUNTED_STREAMS, ONLY, streams.lastKey().value() + 1);
            context.cleanup().spend(streams.size());
        }
    }

    /** Whether {@link #countStreams} has nothing to do. */
    public static boolean isAllCounted(View view) {
        return view.get(TabletTables.APPLIED, ONLY)
                        .filter(applied -> applied.format() >= Format.PIPE_AND_SHARD_QUOTAS)
                        .isEmpty()
                || uncounted(view, 1).isEmpty();
    }

    private static SortedMap<ResourceId, Integer> uncounted(View view, int countMax) {
        SortedMap<ResourceId, Integer> streams = new TreeMap<>();
        ResourceId first =
                new ResourceId(view.get(CatalogTables.COUNTED_STREAMS, ONLY).orElse(0L));
        view.scan(StreamTables.DEFINITIONS, new Keys.OfResource(first), Keys.OfResource.END, (key, stream) -> {
            streams.put(key.resource(), stream.shardCount());
            return streams.size() < countMax;
        });
        return streams;
    }

    private static boolean counts(ApplyContext context) {
        return context.moment().format() >= Format.PIPE_AND_SHARD_QUOTAS;
    }

    private static Optional<Long> counted(View view, ResourceId stream) {
        return view.get(CatalogTables.COUNTED_SHARDS, new Keys.OfResource(stream));
    }

    /** Empty for a retired stream. */
    private static Optional<String> accountOf(View view, ResourceId stream) {
        return view.get(CatalogTables.RESOURCES, new Keys.OfResource(stream))
                .filter(row -> row.state() != ResourceRow.State.RETIRED)
                .map(row -> row.name().account());
    }
}
