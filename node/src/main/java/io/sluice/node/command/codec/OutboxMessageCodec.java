package io.sluice.node.command.codec;

import io.sluice.node.command.MessageHistory;
import io.sluice.node.command.MessageOrigin;
import io.sluice.node.command.MessageSnapshot;
import io.sluice.node.command.OutboxMessage;
import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.RedriveId;
import io.sluice.node.command.RedriveSource;
import io.sluice.node.model.LaterFormatException;
import io.sluice.node.model.Limits;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.TabletId;
import io.sluice.record.v1.DestinationRecord;
import io.sluice.record.v1.FifoPlaceRecord;
import io.sluice.record.v1.LetterRecord;
import io.sluice.record.v1.LinkParcelRecord;
import io.sluice.record.v1.MessageParcelRecord;
import io.sluice.record.v1.MovingParcelRecord;
import io.sluice.record.v1.OriginRecord;
import io.sluice.record.v1.ParcelRecord;
import io.sluice.record.v1.RedrivenRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Encodes outbox messages and their contents in commands, replies and rows. */
public final class OutboxMessageCodec {
    private OutboxMessageCodec() {}

    public static ParcelRecord toRecord(OutboxMessage outboxMessage) {
        ParcelRecord.Builder record = ParcelRecord.newBuilder();
        if (outboxMessage instanceof OutboxMessage.Message message) {
            return record.setMessage(MessageParcelRecord.newBuilder()
                            .setFrom(message.from().value())
                            .setFromName(message.fromName())
                            .setTo(message.to().value())
                            .setMove(message.move())
                            .setLetter(snapshot(message.snapshot()))
                            .setPicked(message.picked())
                            .setToName(message.toName()))
                    .build();
        }
        if (outboxMessage instanceof OutboxMessage.Link link) {
            return record.setLink(LinkParcelRecord.newBuilder()
                            .setSource(link.source().value())
                            .setTarget(link.target().value()))
                    .build();
        }
        if (outboxMessage instanceof OutboxMessage.Moving moving) {
            return record.setMoving(MovingParcelRecord.newBuilder()
                            .setQueue(moving.queue().value())
                            .setActive(moving.active()))
                    .build();
        }
        throw new AssertionError("a parcel of no kind");
    }

    public static OutboxMessage fromRecord(ParcelRecord record) {
        return switch (record.getParcelCase()) {
            case MESSAGE -> message(record.getMessage());
            case LINK ->
                new OutboxMessage.Link(
                        new ResourceId(record.getLink().getSource()),
                        new ResourceId(record.getLink().getTarget()));
            case MOVING ->
                new OutboxMessage.Moving(
                        new ResourceId(record.getMoving().getQueue()),
                        record.getMoving().getActive());
            case PARCEL_NOT_SET -> throw new LaterFormatException("a parcel is unknown here");
        };
    }

    static List<ParcelRecord> toRecords(List<OutboxMessage> messages) {
        return messages.stream().map(OutboxMessageCodec::toRecord).toList();
    }

    static List<OutboxMessage> fromRecords(List<ParcelRecord> records) {
        List<OutboxMessage> messages = new ArrayList<>(records.size());
        records.forEach(record -> messages.add(fromRecord(record)));
        return messages;
    }

    public static OriginRecord toRecord(MessageOrigin origin) {
        OriginRecord.Builder record = OriginRecord.newBuilder()
                .setQueue(origin.queue().value())
                .setSequence(origin.sequence())
                .setReceivesBefore(origin.receivesBefore())
                .setSource(origin.source().value())
                .setSourceTablet(origin.sourceTablet().value())
                .setSourceName(origin.sourceName());
        origin.deadLetter().ifPresent(deadLetter -> record.setDeath(MessageHistoryCodec.toRecord(deadLetter)));
        return record.build();
    }

    public static MessageOrigin fromRecord(OriginRecord record) {
        return new MessageOrigin(
                new ResourceId(record.getQueue()),
                record.getSequence(),
                record.getReceivesBefore(),
                new ResourceId(record.getSource()),
                new TabletId(record.getSourceTablet()),
                record.getSourceName(),
                record.hasDeath() ? Optional.of(MessageHistoryCodec.fromRecord(record.getDeath())) : Optional.empty());
    }

    public static DestinationRecord toRecord(QueueCommand.Destination destination) {
        return DestinationRecord.newBuilder()
                .setQueue(destination.queue().value())
                .setTablet(destination.tablet().value())
                .setName(destination.name())
                .build();
    }

    public static QueueCommand.Destination fromRecord(DestinationRecord record) {
        return new QueueCommand.Destination(
                new ResourceId(record.getQueue()), new TabletId(record.getTablet()), record.getName());
    }

    private static LetterRecord snapshot(MessageSnapshot snapshot) {
        LetterRecord.Builder record = LetterRecord.newBuilder()
                .setOrigin(toRecord(snapshot.origin()))
                .setSentMillis(snapshot.sentMillis())
                .setLeases(snapshot.receiveCount())
                .setFirstReceivedMillis(snapshot.firstReceivedMillis())
                .setLastReceivedMillis(snapshot.lastReceivedMillis())
                .setPayload(BytesCodec.wrap(snapshot.payload()))
                .setGroup(snapshot.tenant());
        if (snapshot.priority() != Limits.PRIORITY_DEFAULT) {
            record.setPriority(snapshot.priority());
        }
        if (!snapshot.history().equals(MessageHistory.PLAIN)) {
            record.setLife(MessageHistoryCodec.toRecord(snapshot.history()));
        }
        snapshot.deadLetter().ifPresent(deadLetter -> record.setDeath(MessageHistoryCodec.toRecord(deadLetter)));
        snapshot.place()
                .ifPresent(place -> record.setPlace(
                        FifoPlaceRecord.newBuilder().setGroup(place.group()).setSequence(place.sequence())));
        return record.build();
    }

    private static OutboxMessage message(MessageParcelRecord record) {
        return new OutboxMessage.Message(
                new ResourceId(record.getFrom()),
                record.getFromName(),
                new ResourceId(record.getTo()),
                record.getMove(),
                snapshot(record.getLetter()),
                record.getPicked(),
                record.getToName());
    }

    public static RedrivenRecord toRecord(RedriveSource source) {
        return RedrivenRecord.newBuilder()
                .setQueue(source.by().queue().value())
                .setNumber(source.by().number())
                .setLetter(snapshot(source.snapshot()))
                .build();
    }

    public static RedriveSource fromRecord(RedrivenRecord record) {
        return new RedriveSource(
                new RedriveId(new ResourceId(record.getQueue()), record.getNumber()), snapshot(record.getLetter()));
    }

    private static MessageSnapshot snapshot(LetterRecord letter) {
        return new MessageSnapshot(
                fromRecord(letter.getOrigin()),
                letter.getSentMillis(),
                letter.getLeases(),
                letter.getFirstReceivedMillis(),
                letter.getLastReceivedMillis(),
                BytesCodec.keep(letter.getPayload()),
                letter.hasPlace()
                        ? Optional.of(new MessageSnapshot.Place(
                                letter.getPlace().getGroup(), letter.getPlace().getSequence()))
                        : Optional.empty(),
                letter.hasLife() ? MessageHistoryCodec.fromRecord(letter.getLife()) : MessageHistory.PLAIN,
                letter.hasDeath() ? Optional.of(MessageHistoryCodec.fromRecord(letter.getDeath())) : Optional.empty(),
                letter.getGroup(),
                letter.hasPriority() ? letter.getPriority() : Limits.PRIORITY_DEFAULT);
    }
}
