package io.sluice.node.command.codec;

import io.sluice.node.command.CatalogCommand;
import io.sluice.node.command.Command;
import io.sluice.node.command.ConsumerCommand;
import io.sluice.node.command.ItemCommand;
import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.ScheduleCommand;
import io.sluice.node.command.StreamCommand;
import io.sluice.node.command.TabletCommand;
import io.sluice.node.command.TopicCommand;
import io.sluice.node.model.LaterFormatException;
import io.sluice.record.v1.CommandRecord;

/** Passes each command to the codec of its family. */
final class CommandCodec {
    private static final Command.Cases<CommandRecord> TO_RECORD = new Command.Cases<>() {
        @Override
        public CommandRecord catalog(CatalogCommand command) {
            return CatalogCommandCodec.toRecord(command);
        }

        @Override
        public CommandRecord queue(QueueCommand command) {
            return QueueCommandCodec.toRecord(command);
        }

        @Override
        public CommandRecord schedule(ScheduleCommand command) {
            return ScheduleCodec.toRecord(command);
        }

        @Override
        public CommandRecord topic(TopicCommand command) {
            return CommandRecord.newBuilder()
                    .setTopic(TopicCommandCodec.toRecord(command))
                    .build();
        }

        @Override
        public CommandRecord consumer(ConsumerCommand command) {
            return CommandRecord.newBuilder()
                    .setConsumer(ConsumerCommandCodec.toRecord(command))
                    .build();
        }

        @Override
        public CommandRecord item(ItemCommand command) {
            return CommandRecord.newBuilder()
                    .setItem(ItemCommandCodec.toRecord(command))
                    .build();
        }

        @Override
        public CommandRecord stream(StreamCommand command) {
            return CommandRecord.newBuilder()
                    .setStream(StreamCommandCodec.toRecord(command))
                    .build();
        }

        @Override
        public CommandRecord tablet(TabletCommand command) {
            return TabletCommandCodec.toRecord(command);
        }
    };

    private CommandCodec() {}

    static CommandRecord toRecord(Command command) {
        return command.match(TO_RECORD);
    }

    static Command fromRecord(CommandRecord record) {
        return switch (record.getCommandCase()) {
            case FORM,
                    RESERVE,
                    ACTIVATE,
                    RETIRE,
                    FORGET,
                    ADD_TABLETS,
                    CONFIRM_REPLICA,
                    SET_DRAINING,
                    SET_MEMBERS,
                    RESERVE_MOVE,
                    UNBLOCK,
                    PUT_KEY,
                    DROP_KEY,
                    NOTE_KEY_USES -> CatalogCommandCodec.fromRecord(record);
            case DROP_RESOURCE, SWEEP, ACCEPT, SETTLE, DELIVER, PASS, RAISE_FORMAT ->
                TabletCommandCodec.fromRecord(record);
            case QUEUE_CREATE,
                    QUEUE_CONFIGURE,
                    QUEUE_SEND,
                    QUEUE_RECEIVE,
                    QUEUE_DELETE,
                    QUEUE_HIDE,
                    QUEUE_PURGE,
                    QUEUE_PURGE_EARLY,
                    START_MOVE,
                    GROUP_CHANGE,
                    SET_DELIVERY,
                    CANCEL_MOVE,
                    MOVE_ON,
                    MOVE_PICKED,
                    QUEUE_TAG,
                    QUEUE_UNTAG,
                    QUEUE_POLICY -> QueueCommandCodec.fromRecord(record);
            case SCHEDULE, SCHEDULE_CANCEL, RESCHEDULE, SCHEDULE_RUN -> ScheduleCodec.fromRecord(record);
            case TOPIC -> TopicCommandCodec.fromRecord(record.getTopic());
            case CONSUMER -> ConsumerCommandCodec.fromRecord(record.getConsumer());
            case ITEM -> ItemCommandCodec.fromRecord(record.getItem());
            case STREAM -> StreamCommandCodec.fromRecord(record.getStream());
            case COMMAND_NOT_SET -> throw new LaterFormatException("a command is unknown here");
        };
    }
}
