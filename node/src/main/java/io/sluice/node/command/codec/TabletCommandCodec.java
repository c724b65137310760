package io.sluice.node.command.codec;

import io.sluice.node.command.Command;
import io.sluice.node.command.TabletCommand;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.TabletId;
import io.sluice.record.v1.AcceptRecord;
import io.sluice.record.v1.CommandRecord;
import io.sluice.record.v1.HeirRecord;
import io.sluice.record.v1.PassRecord;
import io.sluice.record.v1.RaiseFormatRecord;
import io.sluice.record.v1.SettleRecord;

/** Encodes {@link TabletCommand}. */
final class TabletCommandCodec {
    private TabletCommandCodec() {}

    static CommandRecord toRecord(TabletCommand command) {
        return command.accept(ToRecord.INSTANCE, CommandRecord.newBuilder());
    }

    static Command fromRecord(CommandRecord record) {
        return switch (record.getCommandCase()) {
            case DROP_RESOURCE -> new TabletCommand.DropResource(ResourceIdCodec.fromRecord(record.getDropResource()));
            case SWEEP -> new TabletCommand.Sweep(ResourceIdCodec.fromRecord(record.getSweep()));
            case ACCEPT ->
                new TabletCommand.Accept(
                        new TabletId(record.getAccept().getFrom()),
                        record.getAccept().getFirst(),
                        OutboxMessageCodec.fromRecords(record.getAccept().getParcelsList()));
            case SETTLE -> settle(record.getSettle());
            case DELIVER -> new TabletCommand.Deliver(JournalCodec.fromRecord(record.getDeliver()));
            case PASS -> new TabletCommand.NoOp();
            case RAISE_FORMAT ->
                new TabletCommand.RaiseFormat(record.getRaiseFormat().getFormat());
            default -> throw new IllegalArgumentException("unexpected command " + record.getCommandCase());
        };
    }

    private static Command settle(SettleRecord record) {
        return new TabletCommand.Settle(
                new TabletId(record.getTo()),
                record.getFirst(),
                record.getCount(),
                record.getRefusedList(),
                record.getHeirsList().stream()
                        .map(heir -> new TabletCommand.Replacement(
                                heir.getSequence(), new ResourceId(heir.getQueue()), new TabletId(heir.getTablet())))
                        .toList());
    }

    private enum ToRecord implements TabletCommand.Rules<CommandRecord.Builder, CommandRecord> {
        INSTANCE;

        @Override
        public CommandRecord dropResource(TabletCommand.DropResource command, CommandRecord.Builder record) {
            return record.setDropResource(ResourceIdCodec.toRecord(command.resource()))
                    .build();
        }

        @Override
        public CommandRecord sweep(TabletCommand.Sweep command, CommandRecord.Builder record) {
            return record.setSweep(ResourceIdCodec.toRecord(command.resource())).build();
        }

        @Override
        public CommandRecord accept(TabletCommand.Accept command, CommandRecord.Builder record) {
            return record.setAccept(AcceptRecord.newBuilder()
                            .setFrom(command.from().value())
                            .setFirst(command.first())
                            .addAllParcels(OutboxMessageCodec.toRecords(command.messages())))
                    .build();
        }

        @Override
        public CommandRecord settle(TabletCommand.Settle command, CommandRecord.Builder record) {
            return record.setSettle(SettleRecord.newBuilder()
                            .setTo(command.to().value())
                            .setFirst(command.first())
                            .setCount(command.count())
                            .addAllRefused(command.refused())
                            .addAllHeirs(command.replacements().stream()
                                    .map(replacement -> HeirRecord.newBuilder()
                                            .setSequence(replacement.sequence())
                                            .setQueue(replacement.resource().value())
                                            .setTablet(replacement.tablet().value())
                                            .build())
                                    .toList()))
                    .build();
        }

        @Override
        public CommandRecord deliver(TabletCommand.Deliver command, CommandRecord.Builder record) {
            return record.setDeliver(JournalCodec.toRecord(command.batch())).build();
        }

        @Override
        public CommandRecord pass(TabletCommand.NoOp command, CommandRecord.Builder record) {
            return record.setPass(PassRecord.getDefaultInstance()).build();
        }

        @Override
        public CommandRecord raiseFormat(TabletCommand.RaiseFormat command, CommandRecord.Builder record) {
            return record.setRaiseFormat(RaiseFormatRecord.newBuilder().setFormat(command.format()))
                    .build();
        }
    }
}
