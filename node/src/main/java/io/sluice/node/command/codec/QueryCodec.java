package io.sluice.node.command.codec;

import com.google.protobuf.ByteString;
import io.sluice.node.command.Query;
import io.sluice.record.v1.QueryRecord;

/** Encodes the queries that nodes send each other. */
public final class QueryCodec {
    private static final MessageCodec<Query, QueryRecord> QUERY = new GeneratedCommandCodec().query();

    private QueryCodec() {}

    public static ByteString encode(Query query) {
        return QUERY.toRecord(query).toByteString();
    }

    public static Query decode(ByteString bytes) {
        return QUERY.decode(BytesCodec.slice(bytes));
    }
}
