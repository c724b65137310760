package io.sluice.node.state.catalog;

import io.sluice.node.model.Bytes;
import io.sluice.node.model.Epochs;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.catalog.AccessKey;
import io.sluice.node.model.catalog.EncryptionKeys;
import io.sluice.node.model.catalog.Membership;
import io.sluice.node.model.catalog.Placement;
import io.sluice.node.model.catalog.Relocation;
import io.sluice.node.model.quota.AccountState;
import io.sluice.node.state.EmptyRow;
import io.sluice.node.state.Keys;
import io.sluice.node.state.ProtobufRowCodec;
import io.sluice.node.state.RowCodec;
import io.sluice.node.state.Table;
import io.sluice.node.state.TableId;
import io.sluice.node.state.View;
import java.util.ArrayList;
import java.util.List;

/** The tables of the catalog. */
public final class CatalogTables {
    private static final CatalogRowsCodec CODEC = new GeneratedCatalogRowsCodec();

    public static final Table<Keys.Only, ClusterRow> CLUSTER =
            new Table<>(TableId.CLUSTER, Keys.ONLY, ProtobufRowCodec.of(CODEC.cluster()));

    public static final Table<Keys.Text, NodeRow> NODES =
            new Table<>(TableId.NODES, Keys.TEXT, ProtobufRowCodec.of(CODEC.node()));

    public static final Table<Keys.OfNumber, TabletRow> TABLETS =
            new Table<>(TableId.TABLETS, Keys.NUMBER, ProtobufRowCodec.of(CODEC.tablet()));

    public static final Table<Keys.OfResource, ResourceRow> RESOURCES =
            new Table<>(TableId.RESOURCES, Keys.OF_RESOURCE, ProtobufRowCodec.of(CODEC.resource()));

    public static final Table<Keys.Text, NameRow> NAMES =
            new Table<>(TableId.NAMES, Keys.TEXT, ProtobufRowCodec.of(CODEC.name()));

    /** Deleted resources whose rows may still exist. */
    public static final Table<Keys.OfResource, EmptyRow> RETIRED =
            new Table<>(TableId.RETIRED, Keys.OF_RESOURCE, EmptyRow.CODEC);

    /** Dead-letter target of a resource, by resource. */
    public static final Table<Keys.OfResource, SourceLinkRow> SOURCE_LINKS =
            new Table<>(TableId.SOURCE_LINKS, Keys.OF_RESOURCE, ProtobufRowCodec.of(CODEC.sourceLink()));

    /** Resources by the name of their dead-letter target, then by their own name; see {@link #sourceKey}. */
    public static final Table<Keys.Text, EmptyRow> SOURCES = new Table<>(TableId.SOURCES, Keys.TEXT, EmptyRow.CODEC);

    /** Name blocks, in order of expiry. */
    public static final Table<Keys.OfNumber, BlockRow> BLOCKS =
            new Table<>(TableId.BLOCKS, Keys.NUMBER, ProtobufRowCodec.of(CODEC.block()));

    /** Active message move tasks, by the {@link #nameKey} of their source. */
    public static final Table<Keys.Text, ActiveMoveRow> ACTIVE_MOVES =
            new Table<>(TableId.ACTIVE_MOVES, Keys.TEXT, ProtobufRowCodec.of(CODEC.activeMove()));

    public static final Table<Keys.Text, AccessKey> ACCESS_KEYS =
            new Table<>(TableId.ACCESS_KEYS, Keys.TEXT, ProtobufRowCodec.of(CODEC.accessKey()));

    /** Absent until the first change of members. */
    public static final Table<Keys.Only, Membership> MEMBERS =
            new Table<>(TableId.MEMBERS, Keys.ONLY, ProtobufRowCodec.of(CODEC.membership()));

    /**
     * Masks of message ids, by resource and the first sequence that has the mask. Under resource 0 are the masks that
     * resources begin with, by the first resource that has each.
     */
    public static final Table<Keys.InResource, Long> ID_MASKS =
            new Table<>(TableId.ID_MASKS, Keys.IN_RESOURCE, RowCodec.NUMBER);

    /** Absent in an upgraded cluster until its first change. */
    public static final Table<Keys.Only, Placement> PLACEMENT =
            new Table<>(TableId.PLACEMENT, Keys.ONLY, ProtobufRowCodec.of(CODEC.placement()));

    /** Absent until the first key is activated. */
    public static final Table<Keys.Only, EncryptionKeys> ENCRYPTION_KEYS =
            new Table<>(TableId.ENCRYPTION_KEYS, Keys.ONLY, ProtobufRowCodec.of(CODEC.encryptionKeys()));

    /** The id of the cluster that this one was restored from, in UTF-8; absent if none, or before format 10. */
    public static final Table<Keys.Only, Bytes> ORIGIN = new Table<>(TableId.ORIGIN, Keys.ONLY, RowCodec.BYTES);

    /** When the cluster was restored, by resource, shard and the first number since; see {@link Epochs}. */
    public static final Table<Keys.InLine, Long> EPOCHS = new Table<>(TableId.EPOCHS, Keys.IN_LINE, RowCodec.NUMBER);

    /** Has a row from a restore on, until an operator lets topics call their outside endpoints. */
    public static final Table<Keys.Only, EmptyRow> RESTORE_PAUSE =
            new Table<>(TableId.RESTORE_PAUSE, Keys.ONLY, EmptyRow.CODEC);

    /** The accounts that have resources or a quota, and the default quota, by id. */
    public static final Table<Keys.Text, AccountState> ACCOUNTS =
            new Table<>(TableId.ACCOUNTS, Keys.TEXT, ProtobufRowCodec.of(CODEC.account()));

    /** The resources with a smaller number are counted in {@link #ACCOUNTS}. */
    public static final Table<Keys.Only, Long> COUNTED_RESOURCES =
            new Table<>(TableId.COUNTED_RESOURCES, Keys.ONLY, RowCodec.NUMBER);

    /** The open shards that each stream adds to those of its account in {@link #ACCOUNTS}. */
    public static final Table<Keys.OfResource, Long> COUNTED_SHARDS =
            new Table<>(TableId.COUNTED_SHARDS, Keys.OF_RESOURCE, RowCodec.NUMBER);

    /** The streams with a smaller number are in {@link #COUNTED_SHARDS}, unless they are retired. */
    public static final Table<Keys.Only, Long> COUNTED_STREAMS =
            new Table<>(TableId.COUNTED_STREAMS, Keys.ONLY, RowCodec.NUMBER);

    /** Absent until the first relocation. */
    public static final Table<Keys.Only, Relocation> RELOCATION =
            new Table<>(TableId.RELOCATION, Keys.ONLY, ProtobufRowCodec.of(CODEC.relocation()));

    /** By the {@link #nameKey} of the queue. */
    public static final Table<Keys.Text, ExpiredRow> EXPIRED =
            new Table<>(TableId.EXPIRED_QUEUES, Keys.TEXT, ProtobufRowCodec.of(CODEC.expired()));

    public static final List<Table<?, ?>> ALL = List.of(
            CLUSTER,
            NODES,
            TABLETS,
            RESOURCES,
            NAMES,
            RETIRED,
            SOURCE_LINKS,
            SOURCES,
            BLOCKS,
            ACTIVE_MOVES,
            ACCESS_KEYS,
            MEMBERS,
            ID_MASKS,
            PLACEMENT,
            ENCRYPTION_KEYS,
            ORIGIN,
            EPOCHS,
            RESTORE_PAUSE,
            ACCOUNTS,
            COUNTED_RESOURCES,
            COUNTED_SHARDS,
            COUNTED_STREAMS,
            RELOCATION,
            EXPIRED);

    private CatalogTables() {}

    /** Key of a resource name. Names of one kind and account are adjacent. */
    public static Keys.Text nameKey(ResourceName name) {
        return new Keys.Text(name.kind().number() + "/" + name.account() + "/" + name.name());
    }

    /**
     * Key of a source under the name of its dead-letter target. It uses the name so that a recreated target keeps its
     * sources.
     */
    public static Keys.Text sourceKey(ResourceName target, ResourceName source) {
        return new Keys.Text(sourcesPrefix(target) + nameKey(source).value());
    }

    /** Prefix of the keys of all sources of a target. It ends with a blank, which no name contains. */
    public static String sourcesPrefix(ResourceName target) {
        return nameKey(target).value() + " ";
    }

    /** The tablets whose replicas all exist, in order, beginning with the catalog. */
    public static List<TabletId> readyTablets(View view) {
        List<TabletId> ready = new ArrayList<>();
        view.scan(TABLETS, new Keys.OfNumber(0), new Keys.OfNumber(-1L), (key, row) -> {
            if (row.ready()) {
                ready.add(new TabletId((int) key.value()));
            }
            return true;
        });
        return ready;
    }
}
