package io.sluice.node.state.stream;

import io.sluice.node.model.Bytes;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.stream.ArchivedShard;
import io.sluice.node.model.stream.ConsumerGroup;
import io.sluice.node.model.stream.Pipe;
import io.sluice.node.model.stream.PipeResource;
import io.sluice.node.model.stream.RegisteredConsumer;
import io.sluice.node.model.stream.ShardLease;
import io.sluice.node.model.stream.ShardPlacement;
import io.sluice.node.model.stream.StreamDefinition;
import io.sluice.node.model.stream.TierBlock;
import io.sluice.node.model.stream.TierGarbage;
import io.sluice.node.state.EmptyRow;
import io.sluice.node.state.Keys;
import io.sluice.node.state.ProtobufRowCodec;
import io.sluice.node.state.RowCodec;
import io.sluice.node.state.Table;
import io.sluice.node.state.TableId;
import io.sluice.node.state.View;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The tables of streams. */
public final class StreamTables {
    private static final StreamRowsCodec CODEC = new GeneratedStreamRowsCodec();

    /** By stream; in the catalog. */
    public static final Table<Keys.OfResource, StreamDefinition> DEFINITIONS = new Table<>(
            TableId.STREAMS,
            Keys.OF_RESOURCE,
            ProtobufRowCodec.of(
                    CODEC.streamDefinition(),
                    row -> 256 + ProtobufRowCodec.weight(row.tags()) + ProtobufRowCodec.weight(row.settings())));

    /** By stream and index; in the catalog. */
    public static final Table<Keys.InResource, ShardPlacement> SHARDS =
            new Table<>(TableId.SHARDS, Keys.IN_RESOURCE, ProtobufRowCodec.of(CODEC.shardPlacement(), row -> 256));

    /** By stream; on each tablet that has shards of it. */
    public static final Table<Keys.OfResource, HostedShardsRow> HOSTED = new Table<>(
            TableId.HOSTED_SHARDS,
            Keys.OF_RESOURCE,
            ProtobufRowCodec.of(
                    CODEC.hostedShards(), row -> 256 + 16 * row.shards().size()));

    /** By stream and name; in the catalog. */
    public static final Table<Keys.TextIn, RegisteredConsumer> CONSUMERS = new Table<>(
            TableId.STREAM_CONSUMERS,
            Keys.TEXT_IN,
            ProtobufRowCodec.of(
                    CODEC.registeredConsumer(),
                    row -> 256 + row.policy().length() + ProtobufRowCodec.weight(row.tags())));

    /** By stream and index; on the shard's tablet. */
    public static final Table<Keys.InResource, ShardStateRow> STATES = new Table<>(
            TableId.SHARD_STATES,
            Keys.IN_RESOURCE,
            ProtobufRowCodec.of(
                    CODEC.shardState(), row -> 64 + 192 * row.claims().size()));

    /** By stream, upload and position; on the shard's tablet. */
    public static final Table<Keys.InLine, Bytes> PIECES =
            new Table<>(TableId.RECORD_PIECES, Keys.IN_LINE, RowCodec.BYTES);

    /** In the catalog, by stream and name. */
    public static final Table<Keys.TextIn, ConsumerGroup> GROUPS = new Table<>(
            TableId.CONSUMER_GROUPS,
            Keys.TEXT_IN,
            ProtobufRowCodec.of(
                    CODEC.consumerGroup(), row -> 256 + 192 * row.members().size()));

    /** In the catalog, by stream, id of the group and shard. */
    public static final Table<Keys.InLine, ShardLease> LEASES =
            new Table<>(TableId.SHARD_LEASES, Keys.IN_LINE, ProtobufRowCodec.of(CODEC.shardLease(), row -> 64));

    /** In the catalog, under the keys of their groups. */
    public static final Table<Keys.TextIn, Pipe> PIPES = new Table<>(
            TableId.PIPES,
            Keys.TEXT_IN,
            ProtobufRowCodec.of(
                    CODEC.pipe(), row -> 512 + row.target().filterPolicy().length()));

    /** By stream and index; on the shard's tablet, as long as it has blocks. */
    public static final Table<Keys.InResource, TieredShardRow> TIERED =
            new Table<>(TableId.TIERED_SHARDS, Keys.IN_RESOURCE, ProtobufRowCodec.of(CODEC.tieredShard()));

    /** By stream, index and last number. They outlive their stream, until they are turned into garbage. */
    public static final Table<Keys.InLine, TierBlock> BLOCKS =
            new Table<>(TableId.TIER_BLOCKS, Keys.IN_LINE, ProtobufRowCodec.of(CODEC.tierBlock(), row -> 256));

    /** By due time and key of the object. */
    public static final Table<Keys.Text, TierGarbage> GARBAGE =
            new Table<>(TableId.TIER_GARBAGE, Keys.TEXT, ProtobufRowCodec.of(CODEC.tierGarbage(), row -> 256));

    /** By stream and index; in the catalog. */
    public static final Table<Keys.InResource, ArchivedShard> ARCHIVED = new Table<>(
            TableId.ARCHIVED_SHARDS, Keys.IN_RESOURCE, ProtobufRowCodec.of(CODEC.archivedShard(), row -> 768));

    /** The archived shards of a tablet, by stream and index. */
    public static final Table<Keys.InResource, EmptyRow> ARCHIVED_HERE =
            new Table<>(TableId.ARCHIVED_JOURNALS, Keys.IN_RESOURCE, EmptyRow.CODEC);

    /** Those of them with local records, by stream, time of the oldest record and index. */
    public static final Table<Keys.InLine, EmptyRow> ARCHIVED_BY_AGE =
            new Table<>(TableId.ARCHIVED_JOURNALS_BY_AGE, Keys.IN_LINE, EmptyRow.CODEC);

    /** In the catalog, by {@link #resourceKey}. They are apart from the pipes, which every node reads each second. */
    public static final Table<Keys.Text, PipeResource> PIPE_RESOURCES = new Table<>(
            TableId.PIPE_RESOURCES,
            Keys.TEXT,
            ProtobufRowCodec.of(
                    CODEC.pipeResource(),
                    row -> 512
                            + row.policy().length()
                            + ProtobufRowCodec.weight(row.tags())
                            + row.versions().stream()
                                    .mapToInt(one -> one.settings().size())
                                    .sum()));

    /** Columns in UTF-8; in the catalog, by account and name. */
    public static final Table<Keys.Text, Bytes> SCHEMAS = new Table<>(TableId.SCHEMAS, Keys.TEXT, RowCodec.BYTES);

    public static final List<Table<?, ?>> ALL = List.of(
            DEFINITIONS,
            SHARDS,
            HOSTED,
            CONSUMERS,
            STATES,
            PIECES,
            GROUPS,
            LEASES,
            PIPES,
            TIERED,
            BLOCKS,
            GARBAGE,
            ARCHIVED,
            ARCHIVED_HERE,
            ARCHIVED_BY_AGE,
            PIPE_RESOURCES,
            SCHEMAS);

    private StreamTables() {}

    public static Keys.Text resourceKey(ResourceName name) {
        return new Keys.Text(name.kind().number() + "/" + name);
    }

    /** How many resources of a kind read a stream. */
    public static int readers(View view, ResourceId stream, ResourceKind kind) {
        int[] count = {0};
        view.scan(
                PIPES,
                new Keys.TextIn(stream, ""),
                new Keys.TextIn(new ResourceId(stream.value() + 1), ""),
                (key, pipe) -> {
                    count[0] += pipe.isOf(kind) ? 1 : 0;
                    return true;
                });
        return count[0];
    }

    /** AWS neither deletes such a stream nor makes it provisioned. */
    public static boolean hasQueuesOrChannels(View view, ResourceId stream) {
        return readers(view, stream, ResourceKind.STREAM_QUEUE) + readers(view, stream, ResourceKind.CHANNEL) > 0;
    }

    /** The lease to which a reset has given this cursor. Reads all leases of the stream. */
    public static Optional<ShardLease> leaseSinceReset(View view, ResourceId stream, Pipe.Cursor cursor) {
        List<ShardLease> found = new ArrayList<>();
        view.scan(LEASES, new Keys.InLine(stream, 0, 0), new Keys.InLine(stream, -1L, 0), (key, lease) -> {
            if (lease.shard() == cursor.shard() && lease.cursorId() == cursor.group()) {
                found.add(lease);
            }
            return found.isEmpty();
        });
        return found.stream().findFirst();
    }
}
