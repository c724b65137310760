package io.sluice.node.edge.item;

import io.sluice.api.v1.ExpectedValue;
import io.sluice.api.v1.ReadItemsRequest;
import io.sluice.api.v1.ReadItemsResponse;
import io.sluice.node.command.ItemQuery;
import io.sluice.node.command.ItemReply;
import io.sluice.node.command.Query;
import io.sluice.node.machine.item.expression.ConditionExpression;
import io.sluice.node.machine.item.expression.ProjectionExpression;
import io.sluice.node.model.item.Item;
import io.sluice.node.model.item.ItemCondition;
import io.sluice.node.model.item.ItemExpressions;
import io.sluice.node.model.item.ItemIndex;
import io.sluice.node.model.item.ValueType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** A valid request of Query or Scan: what to ask the tablet, and what to make of its page. */
final class PageRequest {
    /** A larger table is sorted on a snapshot, so that entries go on meanwhile. */
    private static final long SMALL_TABLE_BYTES = 128 * 1024;

    private static final int SMALL_TABLE_ITEMS = 500;

    private final ReadItemsRequest request;
    private final ItemReply.Configured table;
    private final ItemIndex index;
    private final ItemExpressions keyText;
    private final ConditionExpression keys;
    private final ConditionExpression filter;
    private final ProjectionExpression projection;
    private final int segments;
    private final int limit;

    PageRequest(ReadItemsRequest request, ItemReply.Configured table) {
        this.request = request;
        this.table = table;
        segments = request.hasTotalSegments() ? request.getTotalSegments() : 1;
        limit = request.hasLimit() ? request.getLimit() : Integer.MAX_VALUE;
        ItemErrors.require(
                request.hasSegment() == request.hasTotalSegments()
                        && request.getSegment() >= 0
                        && request.getSegment() < segments,
                "Segment and TotalSegments go together, and Segment is from 0 to below TotalSegments.");
        ItemErrors.require(limit >= 1, "Limit must be at least 1.");
        ItemErrors.require(
                request.getSelect().matches("|COUNT|(ALL|ALL_PROJECTED|SPECIFIC)_ATTRIBUTES"),
                "Select is none of DynamoDB's values.");
        index = request.getIndexName().isEmpty()
                ? new ItemIndex("", table.key(), false)
                : TableIndexes.named(table.table(), request.getIndexName());

        RequestExpressions expressions = new RequestExpressions(
                request.getExpressionAttributeNamesMap(), request.getExpressionAttributeValues());
        keyText = expressions.with(
                expressions.condition(request.getKeyConditionExpression(), request.getKeyConditionsMap(), ""), "");
        keys = new ConditionExpression(keyText);
        if (!keyText.condition().isEmpty()) {
            keys.requireKeyCondition(index.key(), table.settings());
        }
        Map<String, ExpectedValue> olderFilter =
                request.getQueryFilterCount() > 0 ? request.getQueryFilterMap() : request.getScanFilterMap();
        filter = new ConditionExpression(expressions.with(
                expressions.condition(request.getFilterExpression(), olderFilter, request.getConditionalOperator()),
                ""));
        projection = expressions.projection(request.getProjectionExpression(), request.getAttributesToGetList());
    }

    /** A scan reads a bounded number of rows, so it serves an index whose order is that of the rows. */
    Query query(String stored) {
        Item after = StoredValues.item(request.getExclusiveStartKey());
        boolean descending = request.hasScanIndexForward() && !request.getScanIndexForward();
        String hashKey = table.table().key();
        boolean inRowOrder = !descending
                && index.key().stream()
                        .skip(1)
                        .allMatch(range ->
                                range.equals(hashKey) && table.settings().keyType(range) == ValueType.S);
        boolean onePartition = segments == 1 && keys.requiredValue(hashKey).isPresent();
        Optional<List<ItemCondition>> scanned = keyText.condition().isEmpty()
                ? Optional.of(index.key().stream()
                        .map(key -> ItemCondition.exists(key, true))
                        .toList())
                : keys.asEqualities().filter(any -> inRowOrder && !onePartition);
        if (scanned.isPresent()) {
            return new ItemQuery.Scan(stored, after, scanned.get(), request.getSegment(), segments, limit);
        }
        boolean oneItem = onePartition && table.key().size() == 1;
        boolean small =
                table.table().bytes() <= SMALL_TABLE_BYTES && table.table().items() <= SMALL_TABLE_ITEMS;
        return new ItemQuery.Select(stored, index.key(), keyText, after, descending, limit, !oneItem && !small);
    }

    ReadItemsResponse response(ItemReply.Page page) {
        List<Item> items =
                page.items().stream().map(asInIndex()).filter(filter::holds).toList();
        ReadItemsResponse.Builder response = ReadItemsResponse.newBuilder()
                .setCount(items.size())
                .setScannedCount(page.items().size());
        if (!request.getSelect().equals("COUNT")) {
            response.getItemsBuilder()
                    .addAllItems(items.stream()
                            .map(projection::apply)
                            .map(StoredValues::shown)
                            .toList());
        }
        if (page.last().exists()) {
            response.setLastEvaluatedKey(StoredValues.shown(page.last()));
        }
        return response.build();
    }

    /** A local index fetches from the table what is asked for and it lacks. */
    private UnaryOperator<Item> asInIndex() {
        boolean asksForMore = request.getSelect().equals("ALL_ATTRIBUTES")
                || !request.getProjectionExpression().isEmpty()
                || request.getAttributesToGetCount() > 0;
        if (!index.keysOnly() || (asksForMore && TableIndexes.isLocal(index, table.settings()))) {
            return UnaryOperator.identity();
        }
        List<String> projected = new ArrayList<>(
                TableIndexes.shown(index, table.settings()).getProjection().getNonKeyAttributesList());
        projected.addAll(index.key());
        projected.addAll(table.key());
        return item -> item.only(projected);
    }
}
