package io.sluice.node.edge.item;

import io.sluice.api.v1.CreateTableRequest;
import io.sluice.api.v1.CreateTableResponse;
import io.sluice.api.v1.DeleteTableRequest;
import io.sluice.api.v1.DeleteTableResponse;
import io.sluice.api.v1.DescribeTableRequest;
import io.sluice.api.v1.DescribeTableResponse;
import io.sluice.api.v1.IndexProjection;
import io.sluice.api.v1.KeyDefinition;
import io.sluice.api.v1.KeyElement;
import io.sluice.api.v1.ListTablesRequest;
import io.sluice.api.v1.ListTablesResponse;
import io.sluice.api.v1.TableBackups;
import io.sluice.api.v1.TableBilling;
import io.sluice.api.v1.TableDescription;
import io.sluice.api.v1.TableIndex;
import io.sluice.api.v1.TableNames;
import io.sluice.api.v1.UpdateContinuousBackupsRequest;
import io.sluice.api.v1.UpdateContinuousBackupsResponse;
import io.sluice.api.v1.UpdateTableRequest;
import io.sluice.api.v1.UpdateTableResponse;
import io.sluice.node.command.Command;
import io.sluice.node.command.ItemCommand;
import io.sluice.node.command.ItemQuery;
import io.sluice.node.command.ItemReply;
import io.sluice.node.command.Reply;
import io.sluice.node.edge.call.ApiCall;
import io.sluice.node.edge.call.ApiOperation;
import io.sluice.node.model.Limits;
import io.sluice.node.model.item.Item;
import io.sluice.node.model.item.ItemIndex;
import io.sluice.node.model.item.ItemTable;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/** Creates, shows, changes and deletes tables. */
record TableOperations(ItemRouting routing) {
    private static final List<String> KEY_TYPES = List.of("HASH", "RANGE");
    private static final String ACTIVE = "ACTIVE";
    private static final String KEYS_ONLY = "KEYS_ONLY";
    private static final int PAGE_MAX = 100;

    CompletableFuture<CreateTableResponse> create(ApiCall call, CreateTableRequest request) {
        String name = request.getTableName();
        List<KeyDefinition> types = request.getAttributeDefinitionsList();
        ItemErrors.require(request.getKeySchemaCount() == 1, "Sluice supports only tables with one HASH key.");
        ItemErrors.require(
                request.getGlobalSecondaryIndexesCount() <= Limits.ITEM_INDEXES_MAX,
                "A table can have at most " + Limits.ITEM_INDEXES_MAX + " indexes.");
        ItemTable table = new ItemTable(
                key(request.getKeySchemaList(), types).get(0),
                request.getGlobalSecondaryIndexesList().stream()
                        .map(index -> index(index, types))
                        .toList(),
                request.getDeletionProtectionEnabled(),
                0,
                0,
                0);
        return routing.execute(
                        call,
                        name,
                        ApiOperation.CREATE_TABLE,
                        request.getRequestId(),
                        new ItemCommand.CreateTable(ItemRouting.stored(call, name), table))
                .thenApply(reply -> CreateTableResponse.newBuilder()
                        .setTableDescription(shown(call, name, reply))
                        .build());
    }

    CompletableFuture<DescribeTableResponse> describe(ApiCall call, DescribeTableRequest request) {
        return routing.describe(call, request.getTableName())
                .thenApply(reply -> DescribeTableResponse.newBuilder()
                        .setTable(shown(call, request.getTableName(), reply))
                        .build());
    }

    CompletableFuture<UpdateTableResponse> update(ApiCall call, UpdateTableRequest request) {
        String name = request.getTableName();
        String stored = ItemRouting.stored(call, name);
        boolean protection = request.hasDeletionProtectionEnabled();
        ItemErrors.require(
                request.getGlobalSecondaryIndexUpdatesCount() == (protection ? 0 : 1),
                "UpdateTable either creates one index or changes the deletion protection.");
        Command command = protection
                ? new ItemCommand.Protect(stored, request.getDeletionProtectionEnabled())
                : new ItemCommand.AddIndex(
                        stored,
                        index(
                                request.getGlobalSecondaryIndexUpdates(0).getCreate(),
                                request.getAttributeDefinitionsList()));
        return routing.execute(call, name, ApiOperation.UPDATE_TABLE, request.getRequestId(), command)
                .thenApply(reply -> UpdateTableResponse.newBuilder()
                        .setTableDescription(shown(call, name, reply))
                        .build());
    }

    CompletableFuture<DeleteTableResponse> delete(ApiCall call, DeleteTableRequest request) {
        String name = request.getTableName();
        return routing.execute(
                        call,
                        name,
                        ApiOperation.DELETE_TABLE,
                        request.getRequestId(),
                        new ItemCommand.DeleteTable(ItemRouting.stored(call, name)))
                .thenApply(reply -> DeleteTableResponse.newBuilder()
                        .setTableDescription(shown(call, name, reply).setTableStatus("DELETING"))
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

    CompletableFuture<UpdateContinuousBackupsResponse> backups(ApiCall call, UpdateContinuousBackupsRequest request) {
        return routing.describe(call, request.getTableName())
                .thenApply(found -> UpdateContinuousBackupsResponse.newBuilder()
                        .setContinuousBackupsDescription(
                                TableBackups.newBuilder().setContinuousBackupsStatus("DISABLED"))
                        .build());
    }

    private static ItemIndex index(TableIndex given, List<KeyDefinition> types) {
        String projection = given.getProjection().getProjectionType();
        ItemErrors.require(
                projection.equals(KEYS_ONLY) || projection.equals("ALL"),
                "Sluice supports only the projections KEYS_ONLY and ALL.");
        return new ItemIndex(
                ItemRouting.checked(given.getIndexName()),
                key(given.getKeySchemaList(), types),
                projection.equals(KEYS_ONLY));
    }

    private static List<String> key(List<KeyElement> given, List<KeyDefinition> types) {
        List<String> key = given.stream()
                .map(element -> StoredValues.name(element.getAttributeName()))
                .toList();
        ItemErrors.require(
                !key.isEmpty() && key.size() <= KEY_TYPES.size() && schema(key).equals(given),
                "A KeySchema is a HASH key and at most one RANGE key.");
        key.forEach(name -> ItemErrors.require(
                types.contains(string(name)),
                "Sluice supports only keys that AttributeDefinitions give the type S: " + name));
        return key;
    }

    private static List<KeyElement> schema(List<String> key) {
        return IntStream.range(0, key.size())
                .mapToObj(i -> KeyElement.newBuilder()
                        .setAttributeName(key.get(i))
                        .setKeyType(KEY_TYPES.get(i))
                        .build())
                .toList();
    }

    private static KeyDefinition string(String attribute) {
        return KeyDefinition.newBuilder()
                .setAttributeName(attribute)
                .setAttributeType(Item.STRING)
                .build();
    }

    private TableDescription.Builder shown(ApiCall call, String name, Reply reply) {
        ItemTable table = ((ItemReply.Described) reply).table();
        TableDescription.Builder shown = TableDescription.newBuilder()
                .setTableName(name)
                .setTableArn(routing.arn(call, name))
                .setTableStatus(ACTIVE)
                .addAllKeySchema(schema(List.of(table.key())))
                .setCreationDateTime(table.createdMillis())
                .setTableSizeBytes(table.bytes())
                .setItemCount(table.items())
                .setBillingModeSummary(TableBilling.newBuilder().setBillingMode("PAY_PER_REQUEST"))
                .setDeletionProtectionEnabled(table.deletionProtected());
        Set<String> keys = new TreeSet<>(List.of(table.key()));
        for (ItemIndex index : table.indexes()) {
            keys.addAll(index.key());
            shown.addGlobalSecondaryIndexes(TableIndex.newBuilder()
                    .setIndexName(index.name())
                    .addAllKeySchema(schema(index.key()))
                    .setProjection(IndexProjection.newBuilder().setProjectionType(index.keysOnly() ? KEYS_ONLY : "ALL"))
                    .setIndexStatus(ACTIVE));
        }
        return shown.addAllAttributeDefinitions(
                keys.stream().map(TableOperations::string).toList());
    }
}
