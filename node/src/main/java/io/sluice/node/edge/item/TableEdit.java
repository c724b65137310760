package io.sluice.node.edge.item;

import io.sluice.api.v1.CreateTableRequest;
import io.sluice.api.v1.IndexUpdate;
import io.sluice.api.v1.KeyDefinition;
import io.sluice.api.v1.KeyElement;
import io.sluice.api.v1.TableChangeStream;
import io.sluice.api.v1.TableClass;
import io.sluice.api.v1.TableEncryption;
import io.sluice.api.v1.TableIndex;
import io.sluice.api.v1.TableTag;
import io.sluice.api.v1.TableThroughput;
import io.sluice.api.v1.UpdateTableRequest;
import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.command.Command;
import io.sluice.node.command.ItemCommand;
import io.sluice.node.command.ItemReply;
import io.sluice.node.edge.resource.TagRules;
import io.sluice.node.model.Limits;
import io.sluice.node.model.item.ItemIndex;
import io.sluice.node.model.item.ItemTable;
import io.sluice.node.model.item.TableSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Validates the changes that one request makes to a table, and collects them in one command. */
final class TableEdit {
    private final SortedMap<String, String> set = new TreeMap<>();
    private final List<String> removed = new ArrayList<>();
    private final List<ItemIndex> addedIndexes = new ArrayList<>();
    private final List<String> removedIndexes = new ArrayList<>();
    private Optional<ItemTable> created = Optional.empty();
    private Optional<Boolean> deletionProtected = Optional.empty();

    TableEdit create(CreateTableRequest request) {
        List<KeyDefinition> types = request.getAttributeDefinitionsList();
        List<String> key = key(request.getKeySchemaList(), types);
        key.stream().skip(1).forEach(range -> set(TableSettings.RANGE_KEY, range));
        request.getGlobalSecondaryIndexesList().forEach(index -> addIndex(index, types, false));
        for (TableIndex index : request.getLocalSecondaryIndexesList()) {
            ItemErrors.require(
                    key.size() == 2
                            && index.getKeySchemaCount() == 2
                            && index.getKeySchema(0).equals(request.getKeySchema(0)),
                    "A local index has the hash key of its table, and both have a range key.");
            addIndex(index, types, true);
        }
        created = Optional.of(new ItemTable(key.get(0), addedIndexes, request.getDeletionProtectionEnabled(), 0, 0, 0));
        addedIndexes.clear();
        bill(request.getBillingMode(), request.getProvisionedThroughput(), request.getTableClass());
        encrypt(request.getSseSpecification());
        refuse(request.getStreamSpecification());
        return tag(request.getTagsList());
    }

    TableEdit update(UpdateTableRequest request, ItemReply.Configured table) {
        ItemErrors.require(
                request.getGlobalSecondaryIndexUpdatesCount() <= Limits.ITEM_INDEXES_MAX,
                "There are more updates than a table can have indexes.");
        for (IndexUpdate update : request.getGlobalSecondaryIndexUpdatesList()) {
            if (update.hasDelete()) {
                removedIndexes.add(
                        TableIndexes.named(table.table(), update.getDelete().getIndexName())
                                .name());

            } else if (update.hasUpdate()) {
                ItemIndex index =
                        TableIndexes.named(table.table(), update.getUpdate().getIndexName());
                TableIndex changed = TableIndexes.shown(index, table.settings())
                        .setProvisionedThroughput(update.getUpdate().getProvisionedThroughput())
                        .build();
                set(
                        TableSettings.INDEX + index.name(),
                        TableIndexes.setting(changed, TableIndexes.isLocal(index, table.settings())));
            } else {
                addIndex(update.getCreate(), request.getAttributeDefinitionsList(), false);
            }
        }
        if (request.hasDeletionProtectionEnabled()) {
            deletionProtected = Optional.of(request.getDeletionProtectionEnabled());
        }
        if (request.hasSseSpecification()) {
            encrypt(request.getSseSpecification());
        }
        bill(request.getBillingMode(), request.getProvisionedThroughput(), request.getTableClass());
        refuse(request.getStreamSpecification());
        return this;
    }

    TableEdit tag(List<TableTag> tags) {
        Map<String, String> byKey = new TreeMap<>();
        tags.forEach(tag -> byKey.put(tag.getKey(), tag.getValue()));
        TagRules.check(byKey, problem -> invalidTags().error())
                .orThrow()
                .forEach((key, value) -> set.put(TableSettings.TAG + key, value));
        return this;
    }

    TableEdit untag(List<String> keys) {
        if (keys.size() > Limits.TAGS_MAX || !keys.stream().allMatch(TagRules::isKey)) {
            throw invalidTags();
        }
        keys.forEach(key -> remove(TableSettings.TAG + StoredValues.unicode(key)));
        return this;
    }

    TableEdit set(String name, String value) {

        set.put(name, value);
        return this;
    }

    TableEdit remove(String name) {
        removed.add(name);
        return this;
    }

    Command command(String table) {
        return new ItemCommand.DefineTable(
                table, created, new TableSettings(set), removed, addedIndexes, removedIndexes, deletionProtected);
    }

    private void addIndex(TableIndex given, List<KeyDefinition> types, boolean local) {
        ItemErrors.require(
                addedIndexes.size() < Limits.ITEM_INDEXES_MAX,
                "A table can have at most " + Limits.ITEM_INDEXES_MAX + " indexes.");
        String name = ItemRouting.checked(given.getIndexName());
        String projection = given.getProjection().getProjectionType();
        boolean includes = given.getProjection().getNonKeyAttributesCount() > 0;
        ItemErrors.require(
                projection.matches(includes ? "INCLUDE" : "KEYS_ONLY|ALL"),
                "A projection is KEYS_ONLY, ALL, or INCLUDE with NonKeyAttributes.");
        addedIndexes.add(new ItemIndex(name, key(given.getKeySchemaList(), types), !projection.equals("ALL")));
        set.put(TableSettings.INDEX + name, TableIndexes.setting(given, local));
    }

    private List<String> key(List<KeyElement> given, List<KeyDefinition> types) {
        List<String> key = given.stream()
                .map(element -> StoredValues.name(element.getAttributeName()))
                .distinct()
                .limit(2)
                .toList();
        ItemErrors.require(
                !key.isEmpty() && TableIndexes.schema(key).equals(given),
                "A KeySchema is a HASH key and at most one RANGE key.");
        for (String name : key) {
            String type = types.stream()
                    .filter(one -> one.getAttributeName().equals(name)
                            && one.getAttributeType().matches("[SNB]"))
                    .findFirst()
                    .orElseThrow(() ->
                            ItemErrors.invalid("AttributeDefinitions must give this key the type S, N or B: " + name))
                    .getAttributeType();
            set.put(TableSettings.KEY_TYPE + name, type);
        }
        return key;
    }

    private void bill(String mode, TableThroughput capacity, String tableClass) {
        if (mode.equals("PAY_PER_REQUEST")) {
            remove(ShownSettings.CAPACITY);
        } else if (!capacity.equals(TableThroughput.getDefaultInstance())) {
            set.put(ShownSettings.CAPACITY, ShownSettings.encode(capacity));
        }
        if (!tableClass.isEmpty()) {
            set(
                    ShownSettings.TABLE_CLASS,
                    ShownSettings.encode(
                            TableClass.newBuilder().setTableClass(tableClass).build()));
        }
    }

    private void encrypt(TableEncryption given) {
        remove(ShownSettings.ENCRYPTION);
        if (given.getEnabled()) {
            set(
                    ShownSettings.ENCRYPTION,
                    ShownSettings.encode(TableEncryption.newBuilder()
                            .setStatus(ShownSettings.status(true))
                            .setSseType("KMS")
                            .setKmsMasterKeyArn(given.getKmsMasterKeyId())
                            .build()));
        }
    }

    private static void refuse(TableChangeStream stream) {
        ItemErrors.require(!stream.getStreamEnabled(), "Sluice does not support StreamSpecification.");
    }

    private static ApiFailure invalidTags() {
        return ItemErrors.invalid(
                "A table has at most 50 tags, with keys of 1 to 128 and values of up to 256 characters.");
    }
}
