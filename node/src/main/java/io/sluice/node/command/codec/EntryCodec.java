package io.sluice.node.command.codec;

import com.google.protobuf.InvalidProtocolBufferException;
import io.sluice.node.command.Bytes;
import io.sluice.node.command.Command;
import io.sluice.node.command.Entry;
import io.sluice.node.model.RequestId;
import io.sluice.record.v1.EntryRecord;
import io.sluice.record.v1.ItemRecord;
import java.util.ArrayList;
import java.util.List;

/** Encodes log entries and their items. */
public final class EntryCodec {
    private EntryCodec() {}

    public static byte[] encode(Entry entry) {
        EntryRecord.Builder record = EntryRecord.newBuilder().setStampMillis(entry.stampMillis());
        entry.items().forEach(item -> record.addItems(toRecord(item)));
        return record.build().toByteArray();
    }

    public static Entry decode(Bytes bytes) {
        try {
            EntryRecord record = BytesCodec.parse(EntryRecord.parser(), bytes);
            List<Entry.Item> items = new ArrayList<>(record.getItemsCount());
            for (ItemRecord item : record.getItemsList()) {
                items.add(fromRecord(item));
            }
            return new Entry(record.getStampMillis(), items);
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("unreadable log entry", e);
        }
    }

    /** Encodes one item. Nodes forward these bytes, and the leader copies them into the log entry unchanged. */
    public static byte[] encodeItem(RequestId requestId, Command command) {
        return toRecord(new Entry.Item(requestId, command)).toByteArray();
    }

    public static Entry.Item decodeItem(byte[] bytes) {
        try {
            return fromRecord(BytesCodec.parse(ItemRecord.parser(), new Bytes(bytes)));
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalArgumentException("unreadable command", e);
        }
    }

    private static ItemRecord toRecord(Entry.Item item) {
        return ItemRecord.newBuilder()
                .setRequestClient(item.requestId().client())
                .setRequestCall(item.requestId().call())
                .setCommand(CommandCodec.toRecord(item.command()))
                .build();
    }

    private static Entry.Item fromRecord(ItemRecord record) {
        return new Entry.Item(
                new RequestId(record.getRequestClient(), record.getRequestCall()),
                CommandCodec.fromRecord(record.getCommand()));
    }
}
