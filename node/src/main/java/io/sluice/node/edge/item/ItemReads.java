package io.sluice.node.edge.item;

import io.sluice.api.v1.GetItemRequest;
import io.sluice.api.v1.GetItemResponse;
import io.sluice.api.v1.ItemAttributes;
import io.sluice.api.v1.ItemList;
import io.sluice.api.v1.ReadItemsRequest;
import io.sluice.api.v1.ReadItemsResponse;
import io.sluice.node.command.ItemQuery;
import io.sluice.node.command.ItemReply;
import io.sluice.node.command.Query;
import io.sluice.node.edge.call.ApiCall;
import io.sluice.node.model.item.Item;
import io.sluice.node.model.item.ItemCondition;
import io.sluice.node.model.item.ItemIndex;
import io.sluice.node.model.item.ItemTable;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** GetItem, Query and Scan. */
record ItemReads(ItemRouting routing) {
    CompletableFuture<GetItemResponse> get(ApiCall call, GetItemRequest request) {
        Query get = new ItemQuery.Get(
                ItemRouting.stored(call, request.getTableName()), StoredValues.item(request.getKey()));
        return routing.query(call, request.getTableName(), get, ItemReply.Page.class)
                .thenApply(page -> page.items().isEmpty()
                        ? GetItemResponse.getDefaultInstance()
                        : found(page.items().get(0)));
    }

    static GetItemResponse found(Item item) {
        return GetItemResponse.newBuilder().setItem(StoredValues.shown(item)).build();
    }

    CompletableFuture<ReadItemsResponse> query(ApiCall call, ReadItemsRequest request) {
        ItemErrors.require(!request.getKeyConditionExpression().isEmpty(), "A query needs a KeyConditionExpression.");
        return scan(call, request);
    }

    CompletableFuture<ReadItemsResponse> scan(ApiCall call, ReadItemsRequest request) {
        String name = request.getTableName();
        int segments = request.hasTotalSegments() ? request.getTotalSegments() : 1;
        int limit = request.hasLimit() ? request.getLimit() : Integer.MAX_VALUE;
        ItemErrors.require(
                request.hasSegment() == request.hasTotalSegments()
                        && request.getSegment() >= 0
                        && request.getSegment() < segments,
                "Segment and TotalSegments go together, and Segment is from 0 to below TotalSegments.");
        ItemErrors.require(limit >= 1, "Limit must be at least 1.");
        List<ItemCondition> keys = conditions(request.getKeyConditionExpression(), request);
        List<ItemCondition> filter = conditions(request.getFilterExpression(), request);
        Item after = StoredValues.item(request.getExclusiveStartKey());
        return routing.describe(call, name).thenCompose(found -> {
            ItemIndex index = index(found.table(), request.getIndexName());
            List<String> projected = Stream.concat(
                            index.key().stream(), Stream.of(found.table().key()))
                    .toList();
            Query scan = new ItemQuery.Scan(
                    ItemRouting.stored(call, name),
                    after,
                    selection(index, keys),
                    request.getSegment(),
                    segments,
                    limit);
            return routing.query(call, name, scan, ItemReply.Page.class)
                    .thenApply(page -> response(page, item -> index.keysOnly() ? item.only(projected) : item, filter));
        });
    }

    private static List<ItemCondition> conditions(String expression, ReadItemsRequest request) {
        return new ExpressionParser(
                        expression,
                        request.getExpressionAttributeNamesMap(),
                        StoredValues.item(request.getExpressionAttributeValues()))
                .conditions();
    }

    private static ItemIndex index(ItemTable table, String name) {
        return name.isEmpty()
                ? new ItemIndex("", List.of(table.key()), false)
                : table.indexes().stream()
                        .filter(index -> index.name().equals(name))
                        .findFirst()
                        .orElseThrow(() -> ItemErrors.invalid(
                                "The table does not have the specified index: " + ItemRouting.checked(name)));
    }

    private static List<ItemCondition> selection(ItemIndex index, List<ItemCondition> keys) {
        String hashKey = index.key().get(0);
        if (keys.isEmpty()) {
            return List.of(ItemCondition.exists(hashKey, true));
        }
        ItemErrors.require(
                keys.stream().anyMatch(key -> key.attribute().equals(hashKey)),
                "Query condition missed key schema element: " + hashKey);
        ItemErrors.require(
                keys.stream()
                        .allMatch(key -> index.key().contains(key.attribute())
                                && key.value().startsWith(Item.STRING)),
                "Query key condition not supported");
        return keys;
    }

    private static ReadItemsResponse response(
            ItemReply.Page page, UnaryOperator<Item> projection, List<ItemCondition> filter) {
        List<ItemAttributes> items = page.items().stream()
                .map(projection)
                .filter(item -> item.meets(filter))
                .map(StoredValues::shown)
                .toList();
        ReadItemsResponse.Builder response = ReadItemsResponse.newBuilder()
                .setItems(ItemList.newBuilder().addAllItems(items))
                .setCount(items.size())
                .setScannedCount(page.items().size());
        if (page.last().exists()) {
            response.setLastEvaluatedKey(StoredValues.shown(page.last()));
        }
        return response.build();
    }
}
