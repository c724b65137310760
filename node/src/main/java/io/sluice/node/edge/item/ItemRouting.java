package io.sluice.node.edge.item;

import io.sluice.node.api.access.Action;
import io.sluice.node.api.access.RequestContext;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.api.call.ApiOperation;
import io.sluice.node.api.call.ErrorShape;
import io.sluice.node.api.resource.Arn;
import io.sluice.node.command.Command;
import io.sluice.node.command.ItemQuery;
import io.sluice.node.command.ItemReply;
import io.sluice.node.command.Query;
import io.sluice.node.command.Reply;
import io.sluice.node.edge.call.Access;
import io.sluice.node.edge.call.RequestIdErrors;
import io.sluice.node.edge.resource.ServiceParts;
import io.sluice.node.model.RequestId;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.item.ItemTable;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;

/** Names tables, checks the caller's scope, and reaches the tablet of items. Rejections become errors. */
final class ItemRouting {
    private static final TabletId TABLET = ItemTable.TABLET;

    private static final Pattern NAME = Pattern.compile("[\\w.-]{3,255}");

    private final ServiceParts parts;

    ItemRouting(ServiceParts parts) {
        this.parts = parts;
    }

    static String checked(String name) {
        ItemErrors.require(
                NAME.matcher(name).matches(),
                "A name of a table or an index has 3 to 255 letters, digits, hyphens, underscores and dots.");
        return name;
    }

    /** The name of a table that is given by its name or its ARN. */
    String name(ApiCall call, String table) {
        Optional<Arn> arn = Arn.parse(table);
        if (arn.isEmpty()) {
            return checked(table);
        }
        String name = checked(table.substring(table.indexOf('/') + 1));
        if (!table.equals(arn(call, name))) {
            throw new ApiFailure(
                    ErrorShape.RESOURCE_NOT_FOUND,
                    "Requested resource not found: ResourceArn: " + table + " not found");
        }
        return name;
    }

    /** As commands and queries name it. */
    static String stored(ApiCall call, String name) {
        return call.account() + "/" + name;
    }

    String arn(ApiCall call, String table) {
        return Arn.of(parts.region(), resource(call, table));
    }

    CompletableFuture<Action> permit(ApiCall call, String table) {
        return Access.ofResource(
                        new RequestContext(
                                call.caller(),
                                call.action(),
                                arn(call, table),
                                call.account(),
                                Instant.ofEpochMilli(parts.clockMillis().getAsLong())),
                        Optional.empty())
                .compose(CompletableFuture::completedFuture);
    }

    CompletableFuture<Reply> execute(
            ApiCall call, String table, ApiOperation operation, String requestId, Command command) {
        RequestId id = parts.ids()
                .of(call, requestId, operation, resource(call, table))
                .orThrow()
                .only();
        return permit(call, table)
                .thenCompose(allowed -> call.await(
                                parts.router().execute(TABLET, id, command, call.deadlineNanos(), OptionalLong.empty()))
                        .thenApply(RequestIdErrors::check))
                .thenApply(ItemErrors::accepted);
    }

    <R extends Reply> CompletableFuture<R> query(ApiCall call, String table, Query query, Class<R> type) {
        return permit(call, table)
                .thenCompose(allowed -> call.await(parts.router().query(TABLET, query, call.deadlineNanos())))
                .thenApply(reply -> type.cast(ItemErrors.accepted(reply)));
    }

    CompletableFuture<ItemReply.Configured> describe(ApiCall call, String table) {
        return query(call, table, new ItemQuery.DescribeSettings(stored(call, table)), ItemReply.Configured.class);
    }

    private static ResourceName resource(ApiCall call, String table) {
        return new ResourceName(ResourceKind.ITEMS, call.account(), table);
    }
}
