package io.sluice.node.command.codec;

import io.sluice.node.command.Command;
import io.sluice.node.command.Entry;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.RequestId;
import io.sluice.node.model.item.ItemWrite;
import io.sluice.record.v1.EntryRecord;
import io.sluice.record.v1.ItemRecord;

/** Encodes log entries and their items. */
public final class EntryCodec {
    private static final CommandCodec CODEC = new GeneratedCommandCodec();
    private static final MessageCodec<Entry, EntryRecord> ENTRY = CODEC.entry();
    private static final MessageCodec<Entry.Item, ItemRecord> ITEM = CODEC.item();

    private EntryCodec() {}

    public static byte[] encode(Entry entry) {
        return ENTRY.encode(entry);
    }

    public static Entry decode(Bytes bytes) {
        return ENTRY.decode(bytes);
    }

    /** Encodes one item. Nodes forward these bytes, and the leader copies them into the log entry unchanged. */
    public static byte[] encodeItem(RequestId requestId, Command command) {
        return ITEM.encode(new Entry.Item(requestId, command));
    }

    public static Entry.Item decodeItem(byte[] bytes) {
        return ITEM.decode(new Bytes(bytes));
    }

    /** What a write adds to its command. */
    public static int encodedBytes(ItemWrite write) {
        return CODEC.itemWrite().toRecord(write).getSerializedSize();
    }
}
