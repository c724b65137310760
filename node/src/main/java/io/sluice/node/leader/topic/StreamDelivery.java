package io.sluice.node.leader.topic;

import io.sluice.node.cluster.routing.Futures;
import io.sluice.node.cluster.routing.Router;
import io.sluice.node.command.Query;
import io.sluice.node.command.ShardLayout;
import io.sluice.node.command.StreamQuery;
import io.sluice.node.command.StreamReply;
import io.sluice.node.leader.DeliveryBatches;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.DeliveryItem;
import io.sluice.node.model.DeliveryTarget;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.stream.ShardPlacement;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;

/** The messages of a transfer that a stream does not have yet, and the layout that gets them. */
record StreamDelivery(Cursor cursor, ShardLayout layout, List<Fanout.Message> messages) {
    /** The log times of the topic's tablet and of the catalog differ by less. */
    private static final long CLOCK_MARGIN_MILLIS = 300_000;

    record Cursor(ResourceId stream, ResourceId topic, long id) {
        long in(ShardLayout layout) {
            return DeliveryTarget.inLayout(id, layout.number());
        }
    }

    /**
     * An earlier attempt may have stored messages before a reshard. The cursors of former layouts tell which, and no
     * longer move. Empty if the stream is gone.
     */
    static CompletableFuture<Optional<StreamDelivery>> plan(
            Router router,
            Cursor cursor,
            List<Fanout.Message> messages,
            Consumer<List<TabletId>> requireAvailable,
            long deadlineNanos) {
        return router.query(TabletId.CATALOG, new StreamQuery.Describe(cursor.stream, true), deadlineNanos)
                .thenCompose(reply -> {
                    if (!(reply instanceof StreamReply.Described stream)) {
                        return CompletableFuture.completedFuture(Optional.empty());
                    }
                    requireAvailable.accept(stream.definition().revision().tablets());
                    List<ShardLayout> layouts =
                            ShardLayout.since(messages.get(0).millis() - CLOCK_MARGIN_MILLIS, stream);
                    List<ShardLayout> former = layouts.subList(0, layouts.size() - 1);
                    List<TabletId> tablets = former.isEmpty()
                            ? List.of()
                            : stream.definition().revision().tablets();
                    Query query = new StreamQuery.Delivered(
                            cursor.stream,
                            cursor.topic,
                            former.stream().map(cursor::in).toList());
                    return Futures.map(
                                    tablets,
                                    tablet -> router.query(tablet, query, deadlineNanos)
                                            .thenApply(StreamReply.Delivered.class::cast))
                            .thenApply(cursors -> messages.stream()
                                    .filter(message ->
                                            !isStored(message, former, tablet -> cursors.get(tablets.indexOf(tablet))))
                                    .toList())
                            .thenApply(missing ->
                                    Optional.of(new StreamDelivery(cursor, layouts.get(former.size()), missing)));
                });
    }

    private static boolean isStored(
            Fanout.Message message, List<ShardLayout> former, Function<TabletId, StreamReply.Delivered> cursors) {
        BigInteger hashKey = message.hashKey();
        return IntStream.range(0, former.size())
                .anyMatch(i -> cursors.apply(former.get(i).shardOf(hashKey).tablet())
                                .next()
                                .get(i)
                        > message.number());
    }

    void pack(Fanout.Route route, Function<TabletId, DeliveryBatches> batches) {
        Map<TabletId, List<DeliveryItem>> byTablet = new TreeMap<>();
        for (Fanout.Message message : messages) {
            ShardPlacement shard = layout.shardOf(message.hashKey());
            byTablet.computeIfAbsent(shard.tablet(), any -> new ArrayList<>())
                    .add(new ShardLayout.Address(layout.number(), shard.index())
                            .item(message.number(), message.record(route)));
        }
        byTablet.forEach((tablet, items) ->
                batches.apply(tablet).add(cursor.stream, cursor.in(layout), Bytes.EMPTY, true, items));
    }
}
