package io.sluice.node.edge.item;

import io.sluice.api.v1.GetItemRequest;
import io.sluice.api.v1.GetItemResponse;
import io.sluice.api.v1.ItemAttributes;
import io.sluice.api.v1.ReadItemsRequest;
import io.sluice.api.v1.ReadItemsResponse;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.command.ItemQuery;
import io.sluice.node.command.ItemReply;
import io.sluice.node.command.Query;
import io.sluice.node.machine.item.expression.ProjectionExpression;
import io.sluice.node.model.item.Item;
import java.util.concurrent.CompletableFuture;

/** GetItem, Query and Scan. */
record ItemReads(ItemRouting routing) {
    CompletableFuture<GetItemResponse> get(ApiCall call, GetItemRequest request) {
        String name = routing.name(call, request.getTableName());
        ProjectionExpression projection = new RequestExpressions(
                        request.getExpressionAttributeNamesMap(), ItemAttributes.getDefaultInstance())
                .projection(request.getProjectionExpression(), request.getAttributesToGetList());
        Query get = new ItemQuery.Get(ItemRouting.stored(call, name), StoredValues.item(request.getKey()));
        return routing.query(call, name, get, ItemReply.Page.class)
                .thenApply(page -> page.items().isEmpty()
                        ? GetItemResponse.getDefaultInstance()
                        : found(projection.apply(page.items().get(0))));
    }

    static GetItemResponse found(Item item) {
        return GetItemResponse.newBuilder().setItem(StoredValues.shown(item)).build();
    }

    CompletableFuture<ReadItemsResponse> query(ApiCall call, ReadItemsRequest request) {
        ItemErrors.require(
                !request.getKeyConditionExpression().isEmpty() || request.getKeyConditionsCount() > 0,
                "A query needs a KeyConditionExpression.");
        return scan(call, request);
    }

    CompletableFuture<ReadItemsResponse> scan(ApiCall call, ReadItemsRequest request) {
        String name = routing.name(call, request.getTableName());
        return routing.describe(call, name)
                .thenCompose(table -> read(call, name, ItemErrors.parsed(() -> new PageRequest(request, table))));
    }

    private CompletableFuture<ReadItemsResponse> read(ApiCall call, String name, PageRequest page) {
        return routing.query(call, name, page.query(ItemRouting.stored(call, name)), ItemReply.Page.class)
                .thenApply(page::response);
    }
}
