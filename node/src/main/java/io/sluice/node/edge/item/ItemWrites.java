package io.sluice.node.edge.item;

import io.sluice.api.v1.ExpectedValue;
import io.sluice.api.v1.ItemValue;
import io.sluice.api.v1.TransactWriteItemsRequest;
import io.sluice.api.v1.TransactWriteItemsResponse;
import io.sluice.api.v1.TransactionWrite;
import io.sluice.api.v1.WriteItemRequest;
import io.sluice.api.v1.WriteItemResponse;
import io.sluice.node.cluster.routing.Futures;
import io.sluice.node.command.Command;
import io.sluice.node.command.ItemCommand;
import io.sluice.node.command.ItemReply;
import io.sluice.node.command.codec.EntryCodec;
import io.sluice.node.edge.access.Action;
import io.sluice.node.edge.call.ApiCall;
import io.sluice.node.edge.call.ApiError;
import io.sluice.node.edge.call.ApiFailure;
import io.sluice.node.edge.call.ApiOperation;
import io.sluice.node.edge.call.ErrorShape;
import io.sluice.node.model.Limits;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.item.Item;
import io.sluice.node.model.item.ItemAction;
import io.sluice.node.model.item.ItemCondition;
import io.sluice.node.model.item.ItemWrite;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** PutItem, UpdateItem, DeleteItem and TransactWriteItems. */
record ItemWrites(ItemRouting routing) {
    private static final int WRITES_MAX = 100;
    private static final String OLD = "ALL_OLD";
    private static final String NEW = "ALL_NEW";

    /** A write of a transaction, which needs the permission of the operation that it stands for. */
    private record Part(ItemAction action, String operation, WriteItemRequest request) {
        ApiCall within(ApiCall call) {
            return call.as(Action.of(ResourceKind.ITEMS, operation));
        }
    }

    CompletableFuture<WriteItemResponse> write(ApiCall call, ItemAction action, WriteItemRequest request) {
        String returned = request.getReturnValues();
        String onFailure = request.getReturnValuesOnConditionCheckFailure();
        boolean returns = returned.equals(OLD) || (returned.equals(NEW) && action == ItemAction.UPDATE);
        ItemErrors.require(
                (returns || isNone(returned)) && (onFailure.equals(OLD) || isNone(onFailure)),
                "Sluice returns only NONE, ALL_OLD, and from UpdateItem ALL_NEW.");
        return routing.execute(
                        call,
                        request.getTableName(),
                        ApiOperation.WRITE_ITEMS,
                        request.getRequestId(),
                        command(List.of(parse(call, action, request)), returns))
                .thenApply(reply -> {
                    if (reply instanceof ItemReply.ConditionFailed failed) {
                        throw new ApiFailure(new ApiError(
                                ErrorShape.CONDITIONAL_CHECK_FAILED,
                                "The conditional request failed",
                                Optional.of(failed.item())
                                        .filter(item -> item.exists() && onFailure.equals(OLD))
                                        .map(ItemReads::found)));
                    }
                    WriteItemResponse.Builder response = WriteItemResponse.newBuilder();
                    if (reply instanceof ItemReply.Written written) {
                        Optional.of(returned.equals(OLD) ? written.before() : written.after())
                                .filter(Item::exists)
                                .map(StoredValues::shown)
                                .ifPresent(response::setAttributes);
                    }
                    return response.build();
                });
    }

    CompletableFuture<TransactWriteItemsResponse> transact(ApiCall call, TransactWriteItemsRequest request) {
        int count = request.getTransactItemsCount();
        ItemErrors.require(count >= 1 && count <= WRITES_MAX, "A transaction has 1 to " + WRITES_MAX + " writes.");
        List<Part> parts =
                request.getTransactItemsList().stream().map(ItemWrites::part).toList();
        Command command = command(
                parts.stream()
                        .map(part -> parse(call, part.action(), part.request()))
                        .toList(),
                false);
        Part first = parts.get(0);
        return Futures.each(
                        parts,
                        part -> routing.permit(part.within(call), part.request().getTableName()))
                .thenCompose(allowed -> routing.execute(
                        first.within(call),
                        first.request().getTableName(),
                        ApiOperation.WRITE_ITEMS,
                        request.getClientRequestToken(),
                        command))
                .thenApply(reply -> {
                    if (reply instanceof ItemReply.ConditionFailed failed) {
                        List<String> reasons = new ArrayList<>(Collections.nCopies(count, "None"));
                        failed.failed().forEach(position -> reasons.set(position, "ConditionalCheckFailed"));
                        throw new ApiFailure(
                                ErrorShape.TRANSACTION_CANCELED,
                                "Transaction cancelled, please refer cancellation reasons for specific reasons "
                                        + reasons);
                    }
                    return TransactWriteItemsResponse.getDefaultInstance();
                });
    }

    private static Part part(TransactionWrite write) {
        ItemErrors.require(
                write.getAllFields().size() == 1, "TransactItems can only contain one of Check, Put, Update or Delete");
        if (write.hasPut()) {
            return new Part(ItemAction.PUT, "PutItem", write.getPut());
        }
        if (write.hasUpdate()) {
            return new Part(ItemAction.UPDATE, "UpdateItem", write.getUpdate());
        }
        return write.hasDelete()
                ? new Part(ItemAction.DELETE, "DeleteItem", write.getDelete())
                : new Part(ItemAction.CHECK, "ConditionCheckItem", write.getConditionCheck());
    }

    private static Command command(List<ItemWrite> writes, boolean returnsItems) {
        ItemErrors.require(
                writes.stream().mapToLong(EntryCodec::encodedBytes).sum() <= Limits.COMBINED_BYTES_MAX,
                "The writes of a request have at most " + Limits.COMBINED_BYTES_MAX + " bytes.");
        return new ItemCommand.Write(writes, returnsItems);
    }

    private static ItemWrite parse(ApiCall call, ItemAction action, WriteItemRequest request) {
        ItemErrors.require(
                request.getExpectedCount() + request.getAttributeUpdatesCount() == 0
                        || (request.getConditionExpression().isEmpty()
                                && request.getUpdateExpression().isEmpty()),
                "Can not use both expression and non-expression parameters in the same request");
        Map<String, String> names = request.getExpressionAttributeNamesMap();
        Item values = StoredValues.item(request.getExpressionAttributeValues());
        List<ItemCondition> conditions =
                new ArrayList<>(new ExpressionParser(request.getConditionExpression(), names, values).conditions());
        request.getExpectedMap()
                .forEach((attribute, expected) -> conditions.add(condition(StoredValues.name(attribute), expected)));
        Updates updates = new ExpressionParser(request.getUpdateExpression(), names, values).updates();
        request.getAttributeUpdatesMap().forEach(updates::apply);
        return new ItemWrite(
                ItemRouting.stored(call, request.getTableName()),
                action,
                StoredValues.item(action == ItemAction.PUT ? request.getItem() : request.getKey()),
                conditions,
                updates.assigned(),
                updates.added());
    }

    private static ItemCondition condition(String attribute, ExpectedValue expected) {
        String operator = expected.getComparisonOperator();
        ItemErrors.require(operator.matches("|EQ|NE"), "Sluice supports only the comparison operators EQ and NE.");
        List<ItemValue> values = new ArrayList<>(expected.getAttributeValueListList());
        if (expected.hasValue()) {
            values.add(expected.getValue());
        }
        boolean absent = expected.hasExists() && !expected.getExists();
        ItemErrors.require(
                values.size() == (absent ? 0 : 1) && (!absent || operator.isEmpty()),
                "Expected needs either one value, or Exists set to false, for the attribute " + attribute);
        return new ItemCondition(attribute, !operator.equals("NE"), absent ? "" : StoredValues.text(values.get(0)));
    }

    private static boolean isNone(String returned) {
        return returned.isEmpty() || returned.equals("NONE");
    }
}
