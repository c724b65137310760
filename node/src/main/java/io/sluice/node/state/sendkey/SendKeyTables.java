package io.sluice.node.state.sendkey;

import io.sluice.node.state.Keys;
import io.sluice.node.state.ProtobufRowCodec;
import io.sluice.node.state.Table;
import io.sluice.node.state.TableId;
import java.util.List;

/** Tables of idempotency keys. Queues and topics that never received one have no rows here. */
public final class SendKeyTables {
    private static final SendKeyRowsCodec CODEC = new GeneratedSendKeyRowsCodec();

    /** Replies by resource and idempotency key. */
    public static final Table<Keys.TextIn, SendKeyRow> KEYS = new Table<>(
            TableId.SEND_KEYS,
            Keys.TEXT_IN,
            ProtobufRowCodec.of(
                    CODEC.sendKey(),
                    // The key may have 128 characters.
                    row -> 256 + row.scheduleId().length()));

    /** Idempotency keys in order of expiry, by resource, time and number. */
    public static final Table<Keys.Due, SendKeysDueRow> DUE = new Table<>(
            TableId.SEND_KEYS_DUE,
            Keys.DUE,
            ProtobufRowCodec.of(
                    CODEC.sendKeysDue(),
                    // The strings are shared with the rows they refer to while both are in memory.
                    row -> 64 + 16 * row.keys().size()));

    public static final List<Table<?, ?>> ALL = List.of(KEYS, DUE);

    private SendKeyTables() {}
}
