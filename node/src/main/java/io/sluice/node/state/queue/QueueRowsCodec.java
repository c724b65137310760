package io.sluice.node.state.queue;

import com.google.protobuf.ByteString;
import io.sluice.node.command.Bytes;
import io.sluice.node.command.DeliverySettings;
import io.sluice.node.command.MessageHistory;
import io.sluice.node.command.codec.BytesCodec;
import io.sluice.node.command.codec.DeliveryCodec;
import io.sluice.node.command.codec.MessageHistoryCodec;
import io.sluice.node.command.codec.OutboxMessageCodec;
import io.sluice.node.command.codec.PairsCodec;
import io.sluice.node.model.Limits;
import io.sluice.node.state.ProtobufRowCodec;
import io.sluice.node.state.RowCodec;
import io.sluice.record.v1.HeldRecord;
import io.sluice.record.v1.MessageRecord;
import io.sluice.record.v1.QueueSettingsRecord;
import io.sluice.record.v1.QueueStateRecord;
import io.sluice.record.v1.ReturnRecord;
import io.sluice.record.v1.SpanRecord;
import io.sluice.record.v1.SpansRecord;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

final class QueueRowsCodec {
    static final RowCodec<QueueSettingsRow> SETTINGS = ProtobufRowCodec.of(
            row -> QueueSettingsRecord.newBuilder()
                    .setName(row.name())
                    .addAllAttributes(PairsCodec.toRecords(row.attributes()))
                    .addAllTags(PairsCodec.toRecords(row.tags()))
                    .setCreatedMillis(row.createdMillis())
                    .setModifiedMillis(row.modifiedMillis())
                    .build(),
            bytes -> {
                QueueSettingsRecord record = QueueSettingsRecord.parseFrom(bytes);
                return new QueueSettingsRow(
                        record.getName(),
                        PairsCodec.fromRecords(record.getAttributesList()),
                        PairsCodec.fromRecords(record.getTagsList()),
                        record.getCreatedMillis(),
                        record.getModifiedMillis());
            },
            row -> 128 + weight(row.attributes()) + weight(row.tags()));

    static final RowCodec<QueueStateRow> STATE = ProtobufRowCodec.of(
            row -> {
                QueueStateRecord.Builder record = QueueStateRecord.newBuilder()
                        .setNextSequence(row.nextSequence())
                        .setNextDelayed(row.nextDelayed())
                        .setCursor(row.cursor())
                        .setReturned(row.returned())
                        .setLeased(row.leased())
                        .setDelayed(row.delayed())
                        .setPurgedMillis(row.purgedMillis())
                        .setDueFloorMillis(row.dueFloorMillis())
                        .setReceives(row.receives())
                        .setPrompt(spans(row.prompt()))
                        .setLate(spans(row.late()))
                        .setNextReturn(row.nextReturn())
                        .setReturnFloor(row.returnFloor());
                if (!row.arrivals().equals(ArrivalsCount.NONE)) {
                    record.setArrivals(MoveRowsCodec.toRecord(row.arrivals()));
                }
                if (!row.delivery().equals(DeliverySettings.FREE)) {
                    record.setDelivery(DeliveryCodec.toRecord(row.delivery()));
                }
                if (!row.keys().equals(KeysCount.NONE)) {
                    record.setKeys(SendKeyRowsCodec.toRecord(row.keys()));
                }
                if (!row.lifetimes().equals(LifetimesCount.NONE)) {
                    record.setLifetimes(SendKeyRowsCodec.toRecord(row.lifetimes()));
                }
                if (!row.tenants().equals(TenantsCount.NONE)) {
                    record.setTenants(TenantRowsCodec.toRecord(row.tenants()));
                }
                return record.build();
            },
            bytes -> {
                QueueStateRecord record = QueueStateRecord.parseFrom(bytes);
                return new QueueStateRow(
                        record.getNextSequence(),
                        record.getNextDelayed(),
                        record.getCursor(),
                        record.getReturned(),
                        record.getLeased(),
                        record.getDelayed(),
                        record.getPurgedMillis(),
                        record.getDueFloorMillis(),
                        record.getReceives(),
                        spans(record.getPrompt()),
                        spans(record.getLate()),
                        record.getNextReturn(),
                        record.getReturnFloor(),
                        record.hasArrivals() ? MoveRowsCodec.fromRecord(record.getArrivals()) : ArrivalsCount.NONE,
                        record.hasDelivery() ? DeliveryCodec.fromRecord(record.getDelivery()) : DeliverySettings.FREE,
                        record.hasKeys() ? SendKeyRowsCodec.fromRecord(record.getKeys()) : KeysCount.NONE,
                        record.hasLifetimes()
                                ? SendKeyRowsCodec.fromRecord(record.getLifetimes())
                                : LifetimesCount.NONE,
                        record.hasTenants() ? TenantRowsCodec.fromRecord(record.getTenants()) : TenantsCount.NONE);
            });

    static final RowCodec<MessageRow> MESSAGE = ProtobufRowCodec.of(
            row -> {
                MessageRecord.Builder record = MessageRecord.newBuilder()
                        .setSentMillis(row.sentMillis())
                        .setPayload(BytesCodec.wrap(row.payload()));
                row.origin().ifPresent(origin -> record.setOrigin(OutboxMessageCodec.toRecord(origin)));
                row.source().ifPresent(source -> record.setRedriven(OutboxMessageCodec.toRecord(source)));
                return record.build();
            },
            bytes -> {
                MessageRecord record = BytesCodec.parse(MessageRecord.parser(), new Bytes(bytes));
                ByteString payload = record.getPayload();
                return new MessageRow(
                        record.getSentMillis(),
                        BytesCodec.keep(payload),
                        record.hasOrigin()
                                ? Optional.of(OutboxMessageCodec.fromRecord(record.getOrigin()))
                                : Optional.empty(),
                        record.hasRedriven()
                                ? Optional.of(OutboxMessageCodec.fromRecord(record.getRedriven()))
                                : Optional.empty());
            },
            row -> 64 + row.payload().size() + row.weight());

    static final RowCodec<MessageStateRow> HELD = ProtobufRowCodec.of(
            row -> {
                HeldRecord.Builder record = HeldRecord.newBuilder()
                        .setState(row.state().number())
                        .setLeases(row.leases())
                        .setFirstReceivedMillis(row.firstReceivedMillis())
                        .setLastReceivedMillis(row.lastReceivedMillis())
                        .setDueMillis(row.dueMillis())
                        .setReturnNumber(row.returnNumber())
                        .setTenant(row.rank().tenant());
                if (!row.history().equals(MessageHistory.PLAIN)) {
                    record.setLife(MessageHistoryCodec.toRecord(row.history()));
                }
                if (row.rank().priority() != Limits.PRIORITY_DEFAULT) {
                    record.setPriority(row.rank().priority());
                }
                return record.build();
            },
            bytes -> {
                HeldRecord record = HeldRecord.parseFrom(bytes);
                boolean plain = record.getTenant() == 0 && !record.hasPriority();
                return new MessageStateRow(
                        MessageStateRow.State.of(record.getState()),
                        record.getLeases(),
                        record.getFirstReceivedMillis(),
                        record.getLastReceivedMillis(),
                        record.getDueMillis(),
                        record.getReturnNumber(),
                        record.hasLife() ? MessageHistoryCodec.fromRecord(record.getLife()) : MessageHistory.PLAIN,
                        plain
                                ? Rank.PLAIN
                                : new Rank(
                                        record.getTenant(),
                                        record.hasPriority() ? record.getPriority() : Limits.PRIORITY_DEFAULT));
            },
            row -> 64 + row.history().weight());

    static final RowCodec<ReturnRow> RETURN = ProtobufRowCodec.of(
            row -> ReturnRecord.newBuilder().setSequence(row.sequence()).build(),
            bytes -> new ReturnRow(ReturnRecord.parseFrom(bytes).getSequence()));

    static final RowCodec<SpanRow> SPAN = ProtobufRowCodec.of(
            row -> SpanRecord.newBuilder().setFirstMillis(row.firstMillis()).build(),
            bytes -> new SpanRow(SpanRecord.parseFrom(bytes).getFirstMillis()));

    private QueueRowsCodec() {}

    private static SpansRecord spans(QueueStateRow.Spans spans) {
        return SpansRecord.newBuilder()
                .setFirst(spans.first())
                .setFirstMillis(spans.firstMillis())
                .setLastMillis(spans.lastMillis())
                .build();
    }

    private static QueueStateRow.Spans spans(SpansRecord record) {
        return new QueueStateRow.Spans(record.getFirst(), record.getFirstMillis(), record.getLastMillis());
    }

    private static int weight(SortedMap<String, String> pairs) {
        int bytes = 0;
        for (Map.Entry<String, String> pair : pairs.entrySet()) {
            bytes += 128 + pair.getKey().length() + pair.getValue().length();
        }
        return bytes;
    }
}
