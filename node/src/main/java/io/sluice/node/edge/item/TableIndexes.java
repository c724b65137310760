package io.sluice.node.edge.item;

import io.sluice.api.v1.IndexProjection;
import io.sluice.api.v1.KeyElement;
import io.sluice.api.v1.TableDescription;
import io.sluice.api.v1.TableIndex;
import io.sluice.api.v1.TableThroughput;
import io.sluice.node.model.item.ItemIndex;
import io.sluice.node.model.item.ItemTable;
import io.sluice.node.model.item.TableSettings;
import java.util.List;
import java.util.stream.IntStream;

/** Indexes as the API shows them. The setting of an index is a description of a table with nothing but that index. */
final class TableIndexes {
    private TableIndexes() {}

    static ItemIndex named(ItemTable table, String name) {
        return table.indexes().stream()
                .filter(index -> index.name().equals(name))
                .findFirst()
                .orElseThrow(() -> ItemErrors.invalid(
                        "The table does not have the specified index: " + ItemRouting.checked(name)));
    }

    static String setting(TableIndex index, boolean local) {
        TableDescription.Builder holder = TableDescription.newBuilder();
        TableIndex kept = index.toBuilder().clearIndexName().clearKeySchema().build();
        return ShownSettings.encode(
                (local ? holder.addLocalSecondaryIndexes(kept) : holder.addGlobalSecondaryIndexes(kept)).build());
    }

    static boolean isLocal(ItemIndex index, TableSettings settings) {
        return holder(index, settings).getLocalSecondaryIndexesCount() > 0;
    }

    static TableIndex.Builder shown(ItemIndex index, TableSettings settings) {
        TableIndex.Builder shown = TableIndex.newBuilder()
                .setProvisionedThroughput(TableThroughput.getDefaultInstance())
                .setProjection(IndexProjection.newBuilder().setProjectionType(index.keysOnly() ? "KEYS_ONLY" : "ALL"));
        TableDescription holder = holder(index, settings);
        holder.getLocalSecondaryIndexesList().forEach(shown::mergeFrom);
        holder.getGlobalSecondaryIndexesList().forEach(shown::mergeFrom);
        return shown.setIndexName(index.name())
                .addAllKeySchema(schema(index.key()))
                .setIndexStatus(ShownSettings.ACTIVE)
                .setWarmThroughput(ShownSettings.WARM);
    }

    static List<KeyElement> schema(List<String> key) {
        return IntStream.range(0, key.size())
                .mapToObj(i -> KeyElement.newBuilder()
                        .setAttributeName(key.get(i))
                        .setKeyType(i == 0 ? "HASH" : "RANGE")
                        .build())
                .toList();
    }

    private static TableDescription holder(ItemIndex index, TableSettings settings) {
        return ShownSettings.find(settings, TableSettings.INDEX + index.name(), TableDescription.parser())
                .orElse(TableDescription.getDefaultInstance());
    }
}
