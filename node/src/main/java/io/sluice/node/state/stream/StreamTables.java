package io.sluice.node.state.stream;

import io.sluice.node.command.ShardPlacement;
import io.sluice.node.command.StreamDefinition;
import io.sluice.node.state.Keys;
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

    public static final List<Table<?, ?>> ALL = List.of(DEFINITIONS, SHARDS, HOSTED);

    private StreamTables() {}
}
