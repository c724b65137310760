package io.sluice.node.command.codec;

import io.sluice.node.command.BrowseCursor;
import io.sluice.node.command.IdempotencyKey;
import io.sluice.node.command.Outgoing;
import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.Receipt;
import io.sluice.node.command.SelectiveMove;
import io.sluice.node.command.WaitMode;
import io.sluice.node.model.Limits;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.TabletId;
import io.sluice.record.v1.CancelMoveRecord;
import io.sluice.record.v1.CommandRecord;
import io.sluice.record.v1.HidingRecord;
import io.sluice.record.v1.IdempotencyKeyRecord;
import io.sluice.record.v1.MovePickedRecord;
import io.sluice.record.v1.OutgoingRecord;
import io.sluice.record.v1.QueueConfigureRecord;
import io.sluice.record.v1.QueueCreateRecord;
import io.sluice.record.v1.QueueDeleteRecord;
import io.sluice.record.v1.QueueHideRecord;
import io.sluice.record.v1.QueuePolicyRecord;
import io.sluice.record.v1.QueueReceiveRecord;
import io.sluice.record.v1.QueueSendRecord;
import io.sluice.record.v1.QueueTagRecord;
import io.sluice.record.v1.QueueUntagRecord;
import io.sluice.record.v1.ReceiptRecord;
import io.sluice.record.v1.RedriveRecord;
import io.sluice.record.v1.ResourceRecord;
import io.sluice.record.v1.StartMoveRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Encodes commands of queues. */
final class QueueCommandCodec {
    private QueueCommandCodec() {}

    static CommandRecord toRecord(QueueCommand command) {
        return command.accept(ToRecord.INSTANCE, CommandRecord.newBuilder());
    }

    static QueueCommand fromRecord(CommandRecord record) {
        return switch (record.getCommandCase()) {
            case QUEUE_CREATE -> create(record.getQueueCreate());
            case QUEUE_CONFIGURE ->
                new QueueCommand.Configure(
                        new ResourceId(record.getQueueConfigure().getQueue()),
                        PairsCodec.fromRecords(record.getQueueConfigure().getAttributesList()),
                        record.getQueueConfigure().hasRedrive()
                                ? Optional.of(redrive(record.getQueueConfigure().getRedrive()))
                                : Optional.empty());
            case QUEUE_SEND -> send(record.getQueueSend());
            case QUEUE_RECEIVE -> receive(record.getQueueReceive());
            case QUEUE_DELETE -> delete(record.getQueueDelete());
            case QUEUE_HIDE -> hide(record.getQueueHide());
            case QUEUE_PURGE -> new QueueCommand.Purge(ResourceIdCodec.fromRecord(record.getQueuePurge()), false);
            case QUEUE_PURGE_EARLY ->
                new QueueCommand.Purge(ResourceIdCodec.fromRecord(record.getQueuePurgeEarly()), true);
            case START_MOVE -> startMove(record.getStartMove());
            case MOVE_PICKED -> moveSelected(record.getMovePicked());
            case MOVE_ON -> new QueueCommand.ContinueMove(ResourceIdCodec.fromRecord(record.getMoveOn()));
            case CANCEL_MOVE ->
                new QueueCommand.CancelMove(
                        new ResourceId(record.getCancelMove().getQueue()),
                        record.getCancelMove().getNumber());
            case SET_DELIVERY -> DeliveryCodec.fromRecord(record.getSetDelivery());
            case GROUP_CHANGE -> GroupCodec.fromRecord(record.getGroupChange());
            case QUEUE_TAG ->
                new QueueCommand.Tag(
                        new ResourceId(record.getQueueTag().getQueue()),
                        PairsCodec.fromRecords(record.getQueueTag().getTagsList()));
            case QUEUE_UNTAG ->
                new QueueCommand.Untag(
                        new ResourceId(record.getQueueUntag().getQueue()),
                        record.getQueueUntag().getKeysList());
            case QUEUE_POLICY ->
                new QueueCommand.ReplacePolicy(
                        new ResourceId(record.getQueuePolicy().getQueue()),
                        record.getQueuePolicy().getExpected(),
                        record.getQueuePolicy().getReplacement());
            default -> throw new IllegalStateException("not a queue's command: " + record.getCommandCase());
        };
    }

    private static QueueCommand create(QueueCreateRecord record) {
        return new QueueCommand.Create(
                new ResourceId(record.getQueue()),
                record.getName(),
                PairsCodec.fromRecords(record.getAttributesList()),
                PairsCodec.fromRecords(record.getTagsList()),
                record.hasRedrive() ? Optional.of(redrive(record.getRedrive())) : Optional.empty());
    }

    private static QueueCommand.Redrive redrive(RedriveRecord record) {
        return new QueueCommand.Redrive(
                new ResourceId(record.getTarget()),
                new TabletId(record.getTablet()),
                record.getReceivesMax(),
                record.getName());
    }

    private static RedriveRecord redrive(QueueCommand.Redrive redrive) {
        return RedriveRecord.newBuilder()
                .setTarget(redrive.target().value())
                .setTablet(redrive.tablet().value())
                .setReceivesMax(redrive.receivesMax())
                .setName(redrive.name())
                .build();
    }

    private static QueueCommand startMove(StartMoveRecord record) {
        return new QueueCommand.StartMove(
                new ResourceId(record.getQueue()),
                record.hasDestination()
                        ? Optional.of(OutboxMessageCodec.fromRecord(record.getDestination()))
                        : Optional.empty(),
                record.getPerSecond(),
                record.hasPicking()
                        ? Optional.of(SelectiveMoveCodec.fromRecord(record.getPicking())
                                .filter())
                        : Optional.empty());
    }

    private static QueueCommand moveSelected(MovePickedRecord record) {
        return new QueueCommand.MoveSelected(
                new ResourceId(record.getQueue()),
                record.getNumber(),
                BrowseCodec.fromRecord(record.getFrom()),
                record.getSequencesList(),
                BrowseCodec.fromRecord(record.getNext()),
                record.getMore(),
                record.getScanned());
    }

    private static QueueCommand send(QueueSendRecord record) {
        List<Outgoing> messages = new ArrayList<>(record.getMessagesCount());
        for (OutgoingRecord one : record.getMessagesList()) {
            messages.add(outgoing(one));
        }
        return new QueueCommand.Send(new ResourceId(record.getQueue()), messages);
    }

    static Outgoing outgoing(OutgoingRecord one) {
        return new Outgoing(
                BytesCodec.keep(one.getPayload()),
                one.getSizeBytes(),
                one.hasDelayMillis() ? OptionalLong.of(one.getDelayMillis()) : OptionalLong.empty(),
                one.getGroupId(),
                one.getDeduplicationId(),
                one.getByContent(),
                one.hasTtlMillis() ? OptionalLong.of(one.getTtlMillis()) : OptionalLong.empty(),
                one.hasKey() ? Optional.of(key(one.getKey())) : Optional.empty(),
                one.hasPriority() ? one.getPriority() : Limits.PRIORITY_DEFAULT);
    }

    private static IdempotencyKey key(IdempotencyKeyRecord record) {
        return new IdempotencyKey(
                record.getKey(),
                record.hasWindowMillis() ? OptionalLong.of(record.getWindowMillis()) : OptionalLong.empty(),
                BytesCodec.keep(record.getContent()));
    }

    private static IdempotencyKeyRecord key(IdempotencyKey key) {
        IdempotencyKeyRecord.Builder record =
                IdempotencyKeyRecord.newBuilder().setKey(key.key()).setContent(BytesCodec.wrap(key.content()));
        key.windowMillis().ifPresent(record::setWindowMillis);
        return record.build();
    }

    static OutgoingRecord outgoing(Outgoing message) {
        OutgoingRecord.Builder one = OutgoingRecord.newBuilder()
                .setPayload(BytesCodec.wrap(message.payload()))
                .setSizeBytes(message.sizeBytes())
                .setGroupId(message.groupId())
                .setDeduplicationId(message.deduplicationId())
                .setByContent(message.byContent());
        message.delayMillis().ifPresent(one::setDelayMillis);
        message.ttlMillis().ifPresent(one::setTtlMillis);
        message.key().ifPresent(key -> one.setKey(key(key)));
        if (message.priority() != Limits.PRIORITY_DEFAULT) {
            one.setPriority(message.priority());
        }
        return one.build();
    }

    private static WaitMode patience(QueueReceiveRecord record) {
        if (record.getAsTheQueue()) {
            return WaitMode.AS_THE_QUEUE;
        }
        return record.getPatient() ? WaitMode.LONG : WaitMode.SHORT;
    }

    private static QueueCommand receive(QueueReceiveRecord record) {
        return new QueueCommand.Receive(
                new ResourceId(record.getQueue()),
                record.getMessagesMax(),
                record.hasVisibilityMillis() ? OptionalLong.of(record.getVisibilityMillis()) : OptionalLong.empty(),
                patience(record),
                record.getAttemptId(),
                record.getConsumer());
    }

    private static QueueCommand delete(QueueDeleteRecord record) {
        List<Receipt> receipts = new ArrayList<>(record.getReceiptsCount());
        for (ReceiptRecord receipt : record.getReceiptsList()) {
            receipts.add(new Receipt(receipt.getSequence(), receipt.getLease()));
        }
        return new QueueCommand.Delete(new ResourceId(record.getQueue()), receipts, record.getStrict());
    }

    private static QueueCommand hide(QueueHideRecord record) {
        List<QueueCommand.VisibilityChange> changes = new ArrayList<>(record.getHidingsCount());
        for (HidingRecord change : record.getHidingsList()) {
            changes.add(new QueueCommand.VisibilityChange(
                    new Receipt(
                            change.getReceipt().getSequence(),
                            change.getReceipt().getLease()),
                    change.getVisibilityMillis()));
        }
        return new QueueCommand.ChangeVisibility(
                new ResourceId(record.getQueue()), changes, record.getStrict(), record.getReason());
    }

    private enum ToRecord implements QueueCommand.Rules<CommandRecord.Builder, CommandRecord> {
        INSTANCE;

        @Override
        public CommandRecord create(QueueCommand.Create command, CommandRecord.Builder record) {
            QueueCreateRecord.Builder create = QueueCreateRecord.newBuilder()
                    .setQueue(command.queue().value())
                    .setName(command.name())
                    .addAllAttributes(PairsCodec.toRecords(command.attributes()))
                    .addAllTags(PairsCodec.toRecords(command.tags()));
            command.redrive().ifPresent(redrive -> create.setRedrive(redrive(redrive)));
            return record.setQueueCreate(create).build();
        }

        @Override
        public CommandRecord configure(QueueCommand.Configure command, CommandRecord.Builder record) {
            QueueConfigureRecord.Builder configure = QueueConfigureRecord.newBuilder()
                    .setQueue(command.queue().value())
                    .addAllAttributes(PairsCodec.toRecords(command.attributes()));
            command.redrive().ifPresent(redrive -> configure.setRedrive(redrive(redrive)));
            return record.setQueueConfigure(configure).build();
        }

        @Override
        public CommandRecord send(QueueCommand.Send command, CommandRecord.Builder record) {
            QueueSendRecord.Builder send =
                    QueueSendRecord.newBuilder().setQueue(command.queue().value());
            command.messages().forEach(message -> send.addMessages(outgoing(message)));
            return record.setQueueSend(send).build();
        }

        @Override
        public CommandRecord receive(QueueCommand.Receive command, CommandRecord.Builder record) {
            QueueReceiveRecord.Builder receive = QueueReceiveRecord.newBuilder()
                    .setQueue(command.queue().value())
                    .setMessagesMax(command.messagesMax())
                    .setPatient(command.waitMode() == WaitMode.LONG)
                    .setAsTheQueue(command.waitMode() == WaitMode.AS_THE_QUEUE)
                    .setAttemptId(command.attemptId())
                    .setConsumer(command.consumer());
            command.visibilityMillis().ifPresent(receive::setVisibilityMillis);
            return record.setQueueReceive(receive).build();
        }

        @Override
        public CommandRecord delete(QueueCommand.Delete command, CommandRecord.Builder record) {
            QueueDeleteRecord.Builder delete = QueueDeleteRecord.newBuilder()
                    .setQueue(command.queue().value())
                    .setStrict(command.strict());
            command.receipts().forEach(receipt -> delete.addReceipts(receipt(receipt)));
            return record.setQueueDelete(delete).build();
        }

        @Override
        public CommandRecord changeVisibility(QueueCommand.ChangeVisibility command, CommandRecord.Builder record) {
            QueueHideRecord.Builder hide = QueueHideRecord.newBuilder()
                    .setQueue(command.queue().value())
                    .setReason(command.reason())
                    .setStrict(command.strict());
            command.changes()
                    .forEach(change -> hide.addHidings(HidingRecord.newBuilder()
                            .setReceipt(receipt(change.receipt()))
                            .setVisibilityMillis(change.visibilityMillis())));
            return record.setQueueHide(hide).build();
        }

        @Override
        public CommandRecord purge(QueueCommand.Purge command, CommandRecord.Builder record) {
            ResourceRecord queue = ResourceIdCodec.toRecord(command.queue());
            return (command.early() ? record.setQueuePurgeEarly(queue) : record.setQueuePurge(queue)).build();
        }

        @Override
        public CommandRecord startMove(QueueCommand.StartMove command, CommandRecord.Builder record) {
            StartMoveRecord.Builder start = StartMoveRecord.newBuilder()
                    .setQueue(command.queue().value())
                    .setPerSecond(command.perSecond());
            command.destination().ifPresent(to -> start.setDestination(OutboxMessageCodec.toRecord(to)));
            command.picks()
                    .ifPresent(filter -> start.setPicking(
                            SelectiveMoveCodec.toRecord(SelectiveMove.begin(filter, BrowseCursor.END, 0))));
            return record.setStartMove(start).build();
        }

        @Override
        public CommandRecord moveSelected(QueueCommand.MoveSelected command, CommandRecord.Builder record) {
            return record.setMovePicked(MovePickedRecord.newBuilder()
                            .setQueue(command.queue().value())
                            .setNumber(command.number())
                            .setFrom(BrowseCodec.toRecord(command.from()))
                            .addAllSequences(command.sequences())
                            .setNext(BrowseCodec.toRecord(command.next()))
                            .setMore(command.more())
                            .setScanned(command.scanned()))
                    .build();
        }

        @Override
        public CommandRecord continueMove(QueueCommand.ContinueMove command, CommandRecord.Builder record) {
            return record.setMoveOn(ResourceIdCodec.toRecord(command.queue())).build();
        }

        @Override
        public CommandRecord cancelMove(QueueCommand.CancelMove command, CommandRecord.Builder record) {
            return record.setCancelMove(CancelMoveRecord.newBuilder()
                            .setQueue(command.queue().value())
                            .setNumber(command.number()))
                    .build();
        }

        @Override
        public CommandRecord setDelivery(QueueCommand.SetDelivery command, CommandRecord.Builder record) {
            return record.setSetDelivery(DeliveryCodec.toRecord(command)).build();
        }

        @Override
        public CommandRecord changeGroups(QueueCommand.ChangeGroups command, CommandRecord.Builder record) {
            return record.setGroupChange(GroupCodec.toRecord(command)).build();
        }

        @Override
        public CommandRecord tag(QueueCommand.Tag command, CommandRecord.Builder record) {
            return record.setQueueTag(QueueTagRecord.newBuilder()
                            .setQueue(command.queue().value())
                            .addAllTags(PairsCodec.toRecords(command.tags())))
                    .build();
        }

        @Override
        public CommandRecord untag(QueueCommand.Untag command, CommandRecord.Builder record) {
            return record.setQueueUntag(QueueUntagRecord.newBuilder()
                            .setQueue(command.queue().value())
                            .addAllKeys(command.keys()))
                    .build();
        }

        @Override
        public CommandRecord replacePolicy(QueueCommand.ReplacePolicy command, CommandRecord.Builder record) {
            return record.setQueuePolicy(QueuePolicyRecord.newBuilder()
                            .setQueue(command.queue().value())
                            .setExpected(command.expected())
                            .setReplacement(command.replacement()))
                    .build();
        }

        private static ReceiptRecord receipt(Receipt receipt) {
            return ReceiptRecord.newBuilder()
                    .setSequence(receipt.sequence())
                    .setLease(receipt.lease())
                    .build();
        }
    }
}
