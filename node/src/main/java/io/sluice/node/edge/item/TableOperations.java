package io.sluice.node.edge.item;

import io.sluice.api.v1.CreateTableRequest;
import io.sluice.api.v1.CreateTableResponse;
import io.sluice.api.v1.DeleteTableRequest;
import io.sluice.api.v1.DeleteTableResponse;
import io.sluice.api.v1.DescribeTableRequest;
import io.sluice.api.v1.DescribeTableResponse;
import io.sluice.api.v1.KeyDefinition;
import io.sluice.api.v1.ListTablesRequest;
import io.sluice.api.v1.ListTablesResponse;
import io.sluice.api.v1.TableBilling;
import io.sluice.api.v1.TableClass;
import io.sluice.api.v1.TableDescription;
import io.sluice.api.v1.TableEncryption;
import io.sluice.api.v1.TableIndex;
import io.sluice.api.v1.TableNames;
import io.sluice.api.v1.TableThroughput;
import io.sluice.api.v1.UpdateTableRequest;
import io.sluice.api.v1.UpdateTableResponse;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.call.ApiOperation;
import io.sluice.node.command.Command;
import io.sluice.node.command.ItemCommand;
import io.sluice.node.command.ItemQuery;
import io.sluice.node.command.ItemReply;
import io.sluice.node.command.Reply;
import io.sluice.node.model.item.ItemIndex;
import io.sluice.node.model.item.ItemTable;
import io.sluice.node.model.item.TableSettings;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Creates, shows, changes and deletes tables. */
record TableOperations(ItemRouting routing) {
    private static final int PAGE_MAX = 100;

    CompletableFuture<CreateTableResponse> create(ApiCall call, CreateTableRequest request) {
        String name = routing.name(call, request.getTableName());
        Command command = new TableEdit().create(request).command(ItemRouting.stored(call, name));
        return routing.execute(call, name, ApiOperation.CREATE_TABLE, request.getRequestId(), command)
                .thenApply(reply -> CreateTableResponse.newBuilder()
                        .setTableDescription(shown(call, name, reply))
                        .build());
    }

    CompletableFuture<DescribeTableResponse> describe(ApiCall call, DescribeTableRequest request) {
        String name = routing.name(call, request.getTableName());
        return routing.describe(call, name)
                .thenApply(reply -> DescribeTableResponse.newBuilder()
                        .setTable(shown(call, name, reply))
                        .build());
    }

    CompletableFuture<UpdateTableResponse> update(ApiCall call, UpdateTableRequest request) {
        String name = routing.name(call, request.getTableName());
        return routing.describe(call, name)
                .thenApply(table -> new TableEdit().update(request, table).command(ItemRouting.stored(call, name)))
                .thenCompose(command ->
                        routing.execute(call, name, ApiOperation.UPDATE_TABLE, request.getRequestId(), command))
                .thenApply(reply -> UpdateTableResponse.newBuilder()
                        .setTableDescription(shown(call, name, reply))
                        .build());
    }

    CompletableFuture<DeleteTableResponse> delete(ApiCall call, DeleteTableRequest request) {
        String name = routing.name(call, request.getTableName());
        return routing.execute(
                        call,
                        name,
                        ApiOperation.DELETE_TABLE,
                        request.getRequestId(),
                        new ItemCommand.DeleteTable(ItemRouting.stored(call, name)))
                .thenApply(reply -> new ItemReply.Configured(((ItemReply.Described) reply).table(), TableSettings.NONE))
                .thenApply(deleted -> DeleteTableResponse.newBuilder()
                        .setTableDescription(shown(call, name, deleted).setTableStatus("DELETING"))
                        .build());
    }

    CompletableFuture<ListTablesResponse> list(ApiCall call, ListTablesRequest request) {
        int limit = request.hasLimit() ? request.getLimit() : PAGE_MAX;
        ItemErrors.require(limit >= 1 && limit <= PAGE_MAX, "Limit must be between 1 and " + PAGE_MAX + ".");
        return routing.query(call, "*", new ItemQuery.ListTables(call.account()), ItemReply.Tables.class)
                .thenApply(all -> {
                    List<String> rest = all.names().stream()
                            .filter(name -> name.compareTo(request.getExclusiveStartTableName()) > 0)
                            .toList();
                    return ListTablesResponse.newBuilder()
                            .setTableNames(
                                    TableNames.newBuilder().addAllNames(rest.subList(0, Math.min(limit, rest.size()))))
                            .setLastEvaluatedTableName(rest.size() > limit ? rest.get(limit - 1) : "")
                            .build();
                });
    }

    private TableDescription.Builder shown(ApiCall call, String name, Reply reply) {
        var configured = (ItemReply.Configured) reply;
        ItemTable table = configured.table();
        TableSettings settings = configured.settings();
        Optional<TableThroughput> capacity =
                ShownSettings.find(settings, ShownSettings.CAPACITY, TableThroughput.parser());
        TableDescription.Builder shown = TableDescription.newBuilder()
                .setTableName(name)
                .setTableArn(routing.arn(call, name))
                .setTableStatus(ShownSettings.ACTIVE)
                .addAllKeySchema(TableIndexes.schema(settings.keyOf(table)))
                .setCreationDateTime(table.createdMillis())
                .setTableSizeBytes(table.bytes())
                .setItemCount(table.items())
                .setBillingModeSummary(TableBilling.newBuilder()
                        .setBillingMode(capacity.isPresent() ? "PROVISIONED" : "PAY_PER_REQUEST"))
                .setProvisionedThroughput(capacity.orElse(TableThroughput.getDefaultInstance()))
                .setWarmThroughput(ShownSettings.WARM)
                .setDeletionProtectionEnabled(table.deletionProtected());
        ShownSettings.find(settings, ShownSettings.ENCRYPTION, TableEncryption.parser())
                .ifPresent(shown::setSseDescription);
        ShownSettings.find(settings, ShownSettings.TABLE_CLASS, TableClass.parser())
                .ifPresent(shown::setTableClassSummary);
        for (ItemIndex index : table.indexes()) {
            TableIndex.Builder described = TableIndexes.shown(index, settings);
            if (TableIndexes.isLocal(index, settings)) {
                shown.addLocalSecondaryIndexes(described);
            } else {
                shown.addGlobalSecondaryIndexes(
                        capacity.isPresent()
                                ? described
                                : described.setProvisionedThroughput(shown.getProvisionedThroughput()));
            }
        }
        for (String attribute : settings.keyAttributesOf(table)) {
            shown.addAttributeDefinitions(KeyDefinition.newBuilder()
                    .setAttributeName(attribute)
                    .setAttributeType(settings.keyType(attribute).name()));
        }
        return shown;
    }
}
