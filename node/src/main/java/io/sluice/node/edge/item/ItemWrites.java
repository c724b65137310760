package io.sluice.node.edge.item;

import io.sluice.api.v1.TransactWriteItemsRequest;
import io.sluice.api.v1.TransactWriteItemsResponse;
import io.sluice.api.v1.TransactionWrite;
import io.sluice.api.v1.WriteItemRequest;
import io.sluice.api.v1.WriteItemResponse;
import io.sluice.node.api.access.Action;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.call.ApiError;
import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.api.call.ApiOperation;
import io.sluice.node.api.call.ErrorShape;
import io.sluice.node.cluster.routing.Futures;
import io.sluice.node.command.Command;
import io.sluice.node.command.ItemCommand;
import io.sluice.node.command.ItemReply;
import io.sluice.node.command.codec.EntryCodec;
import io.sluice.node.machine.item.expression.ConditionExpression;
import io.sluice.node.machine.item.expression.UpdateExpression;
import io.sluice.node.model.Limits;
import io.sluice.node.model.RequestId;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.item.ExpressionWrite;
import io.sluice.node.model.item.Item;
import io.sluice.node.model.item.ItemAction;
import io.sluice.node.model.item.ItemWrite;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** PutItem, UpdateItem, DeleteItem and TransactWriteItems. */
record ItemWrites(ItemRouting routing) {
    private static final int WRITES_MAX = 100;
    private static final String OLD = "ALL_OLD";
    private static final List<String> OF_UPDATES = List.of("ALL_NEW", "UPDATED_OLD", "UPDATED_NEW");

    /** Bounds the work of one command: each few characters can compare two whole items. */
    private static final int EXPRESSION_CHARS_MAX = 32 * 1024;

    /** A write of a transaction, which needs the permission of the operation that it stands for. */
    private record Part(ItemAction action, String operation, WriteItemRequest request) {
        ApiCall within(ApiCall call) {
            return call.as(Action.of(ResourceKind.ITEMS, operation));
        }
    }

    CompletableFuture<WriteItemResponse> write(ApiCall call, ItemAction action, WriteItemRequest request) {
        String returned = request.getReturnValues();
        String onFailure = request.getReturnValuesOnConditionCheckFailure();
        boolean returns = returned.equals(OLD) || (OF_UPDATES.contains(returned) && action == ItemAction.UPDATE);
        ItemErrors.require(
                (returns || isNone(returned)) && (onFailure.equals(OLD) || isNone(onFailure)),
                "Values to return are NONE or ALL_OLD, and from UpdateItem also one of " + OF_UPDATES + ".");
        ExpressionWrite write = parse(call, action, request);
        return routing.execute(
                        call,
                        routing.name(call, request.getTableName()),
                        ApiOperation.WRITE_ITEMS,
                        request.getRequestId(),
                        command(List.of(write), returns))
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
                        Optional.of(returned.endsWith("OLD") ? written.before() : written.after())
                                .map(item -> returned.startsWith("ALL")
                                        ? item
                                        : new UpdateExpression(write.expressions()).changedParts(item))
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
                        part -> routing.permit(
                                part.within(call),
                                routing.name(call, part.request().getTableName())))
                .thenCompose(allowed -> routing.execute(
                        first.within(call),
                        routing.name(call, first.request().getTableName()),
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

    /** Plain writes need no parsing on the replicas, and work before a cluster is finalized. */
    private static Command command(List<ExpressionWrite> writes, boolean returnsItems) {
        List<ItemWrite> plain = writes.stream()
                .flatMap(write -> ItemErrors.parsed(() -> plain(write)).stream())
                .toList();
        if (plain.size() == writes.size()) {
            requireSize(plain.stream().mapToLong(EntryCodec::encodedBytes).sum());
            return new ItemCommand.Write(plain, returnsItems);
        }
        ItemErrors.require(
                writes.stream()
                                .map(ExpressionWrite::expressions)
                                .mapToInt(one ->
                                        one.condition().length() + one.update().length())
                                .sum()
                        <= EXPRESSION_CHARS_MAX,
                "The expressions of a request have at most " + EXPRESSION_CHARS_MAX + " characters.");
        Command command = new ItemCommand.Evaluate(writes, returnsItems);
        requireSize(EntryCodec.encodeItem(RequestId.NONE, command).length);
        return command;
    }

    private static Optional<ItemWrite> plain(ExpressionWrite write) {
        UpdateExpression update = new UpdateExpression(write.expressions());
        return new ConditionExpression(write.expressions())
                .asEqualities()
                .flatMap(conditions -> update.asPlainWrite(write, conditions));
    }

    private static void requireSize(long bytes) {
        ItemErrors.require(
                bytes <= Limits.COMBINED_BYTES_MAX,
                "The writes of a request have at most " + Limits.COMBINED_BYTES_MAX + " bytes.");
    }

    private ExpressionWrite parse(ApiCall call, ItemAction action, WriteItemRequest request) {
        ItemErrors.require(
                request.getExpectedCount() + request.getAttributeUpdatesCount() == 0
                        || (request.getConditionExpression().isEmpty()
                                && request.getUpdateExpression().isEmpty()),
                "Can not use both expression and non-expression parameters in the same request");
        RequestExpressions expressions = new RequestExpressions(
                request.getExpressionAttributeNamesMap(), request.getExpressionAttributeValues());
        return new ExpressionWrite(
                ItemRouting.stored(call, routing.name(call, request.getTableName())),
                action,
                StoredValues.item(action == ItemAction.PUT ? request.getItem() : request.getKey()),
                expressions.with(
                        expressions.condition(
                                request.getConditionExpression(),
                                request.getExpectedMap(),
                                request.getConditionalOperator()),
                        expressions.update(request.getUpdateExpression(), request.getAttributeUpdatesMap())));
    }

    private static boolean isNone(String returned) {
        return returned.isEmpty() || returned.equals("NONE");
    }
}
