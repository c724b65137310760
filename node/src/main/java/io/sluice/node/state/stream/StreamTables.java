package io.sluice.node.state.stream;

import io.sluice.node.command.Bytes;
import io.sluice.node.command.ConsumerGroup;
import io.sluice.node.command.Pipe;
import io.sluice.node.command.RegisteredConsumer;
import io.sluice.node.command.ShardLease;
import io.sluice.node.command.ShardPlacement;
import io.sluice.node.command.StreamDefinition;
import io.sluice.node.state.Keys;
import io.sluice.node.state.RowCodec;
import io.sluice.node.state.Table;
import io.sluice.node.state.TableId;
import java.util.List;

/** The tables of streams. */
public final class StreamTables {
    /** By stream; in the catalog. */
    public static final Table<Keys.OfResource, StreamDefinition> DEFINITIONS =
            new Table<>(TableId.STREAMS, Keys.OF_RESOURCE, StreamRowsCodec.STREAM_DEFINITION);

    /** By stream and index; in the catalog. */
    public static final Table<Keys.InResource, ShardPlacement> SHARDS =
            new Table<>(TableId.SHARDS, Keys.IN_RESOURCE, StreamRowsCodec.SHARD_PLACEMENT);

    /** By stream; on each tablet that has shards of it. */
    public static final Table<Keys.OfResource, HostedShardsRow> HOSTED =
            new Table<>(TableId.HOSTED_SHARDS, Keys.OF_RESOURCE, StreamRowsCodec.HOSTED_SHARDS);

    /** By stream and name; in the catalog. */
    public static final Table<Keys.TextIn, RegisteredConsumer> CONSUMERS =
            new Table<>(TableId.STREAM_CONSUMERS, Keys.TEXT_IN, StreamRowsCodec.CONSUMER);

    /** By stream and index; on the shard's tablet. */
    public static final Table<Keys.InResource, ShardStateRow> STATES =
            new Table<>(TableId.SHARD_STATES, Keys.IN_RESOURCE, StreamRowsCodec.SHARD_STATE);

    /** By stream, upload and position; on the shard's tablet. */
    public static final Table<Keys.InLine, Bytes> PIECES =
            new Table<>(TableId.RECORD_PIECES, Keys.IN_LINE, RowCodec.BYTES);

    /** In the catalog, by stream and name. */
    public static final Table<Keys.TextIn, ConsumerGroup> GROUPS =
            new Table<>(TableId.CONSUMER_GROUPS, Keys.TEXT_IN, StreamRowsCodec.GROUP);

    /** In the catalog, by stream, id of the group and shard. */
    public static final Table<Keys.InLine, ShardLease> LEASES =
            new Table<>(TableId.SHARD_LEASES, Keys.IN_LINE, StreamRowsCodec.LEASE);

    /** In the catalog, under the keys of their groups. */
    public static final Table<Keys.TextIn, Pipe> PIPES = new Table<>(TableId.PIPES, Keys.TEXT_IN, StreamRowsCodec.PIPE);

    public static final List<Table<?, ?>> ALL =
            List.of(DEFINITIONS, SHARDS, HOSTED, CONSUMERS, STATES, PIECES, GROUPS, LEASES, PIPES);

    private StreamTables() {}
}
