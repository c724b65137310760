package io.sluice.node.command.codec;

import io.sluice.node.command.TopicCommand;
import io.sluice.node.model.LaterFormatException;
import io.sluice.node.model.ResourceId;
import io.sluice.record.v1.TopicAdvanceCommand;
import io.sluice.record.v1.TopicChangeTagsCommand;
import io.sluice.record.v1.TopicCommandRecord;
import io.sluice.record.v1.TopicConfigureCommand;
import io.sluice.record.v1.TopicConfigureSubscriptionCommand;
import io.sluice.record.v1.TopicCreateCommand;
import io.sluice.record.v1.TopicPublishCommand;
import io.sluice.record.v1.TopicSubscribeCommand;
import io.sluice.record.v1.TopicUnsubscribeCommand;

/** Converts {@link TopicCommand} to and from protobuf. */
final class TopicCommandCodec {
    private TopicCommandCodec() {}

    static TopicCommandRecord toRecord(TopicCommand command) {
        return command.accept(ToRecord.INSTANCE, TopicCommandRecord.newBuilder());
    }

    static TopicCommand fromRecord(TopicCommandRecord record) {
        return switch (record.getCommandCase()) {
            case CREATE -> create(record.getCreate());
            case CONFIGURE -> configure(record.getConfigure());
            case CHANGE_TAGS -> changeTags(record.getChangeTags());
            case SUBSCRIBE -> subscribe(record.getSubscribe());
            case CONFIGURE_SUBSCRIPTION -> configureSubscription(record.getConfigureSubscription());
            case UNSUBSCRIBE -> unsubscribe(record.getUnsubscribe());
            case PUBLISH -> publish(record.getPublish());
            case ADVANCE -> advance(record.getAdvance());
            case COMMAND_NOT_SET -> throw new LaterFormatException("a command is unknown here");
        };
    }

    private static TopicCommand create(TopicCreateCommand record) {
        return new TopicCommand.Create(
                new ResourceId(record.getTopic()),
                TopicCodec.fromRecord(record.getSettings()),
                NamedValuesCodec.fromRecords(record.getTagsList()));
    }

    private static TopicCommand configure(TopicConfigureCommand record) {
        return new TopicCommand.Configure(new ResourceId(record.getTopic()), record.getName(), record.getValue());
    }

    private static TopicCommand changeTags(TopicChangeTagsCommand record) {
        return new TopicCommand.ChangeTags(
                new ResourceId(record.getTopic()),
                NamedValuesCodec.fromRecords(record.getAddedList()),
                record.getRemovedList());
    }

    private static TopicCommand subscribe(TopicSubscribeCommand record) {
        return new TopicCommand.Subscribe(
                new ResourceId(record.getTopic()),
                TopicCodec.fromRecord(record.getSubscriber()),
                NamedValuesCodec.fromRecords(record.getAttributesList()));
    }

    private static TopicCommand configureSubscription(TopicConfigureSubscriptionCommand record) {
        return new TopicCommand.ConfigureSubscription(
                new ResourceId(record.getTopic()), record.getSubscription(), record.getName(), record.getValue());
    }

    private static TopicCommand unsubscribe(TopicUnsubscribeCommand record) {
        return new TopicCommand.Unsubscribe(new ResourceId(record.getTopic()), record.getSubscription());
    }

    private static TopicCommand publish(TopicPublishCommand record) {
        return new TopicCommand.Publish(
                new ResourceId(record.getTopic()),
                record.getMessagesList().stream().map(TopicCodec::fromRecord).toList());
    }

    private static TopicCommand advance(TopicAdvanceCommand record) {
        return new TopicCommand.Advance(new ResourceId(record.getTopic()), record.getNext());
    }

    private enum ToRecord implements TopicCommand.Rules<TopicCommandRecord.Builder, TopicCommandRecord> {
        INSTANCE;

        @Override
        public TopicCommandRecord create(TopicCommand.Create command, TopicCommandRecord.Builder record) {
            return record.setCreate(TopicCreateCommand.newBuilder()
                            .setTopic(command.topic().value())
                            .setSettings(TopicCodec.toRecord(command.settings()))
                            .addAllTags(NamedValuesCodec.toRecords(command.tags())))
                    .build();
        }

        @Override
        public TopicCommandRecord configure(TopicCommand.Configure command, TopicCommandRecord.Builder record) {
            return record.setConfigure(TopicConfigureCommand.newBuilder()
                            .setTopic(command.topic().value())
                            .setName(command.name())
                            .setValue(command.value()))
                    .build();
        }

        @Override
        public TopicCommandRecord changeTags(TopicCommand.ChangeTags command, TopicCommandRecord.Builder record) {
            return record.setChangeTags(TopicChangeTagsCommand.newBuilder()
                            .setTopic(command.topic().value())
                            .addAllAdded(NamedValuesCodec.toRecords(command.added()))
                            .addAllRemoved(command.removed()))
                    .build();
        }

        @Override
        public TopicCommandRecord subscribe(TopicCommand.Subscribe command, TopicCommandRecord.Builder record) {
            return record.setSubscribe(TopicSubscribeCommand.newBuilder()
                            .setTopic(command.topic().value())
                            .setSubscriber(TopicCodec.toRecord(command.subscriber()))
                            .addAllAttributes(NamedValuesCodec.toRecords(command.attributes())))
                    .build();
        }

        @Override
        public TopicCommandRecord configureSubscription(
                TopicCommand.ConfigureSubscription command, TopicCommandRecord.Builder record) {
            return record.setConfigureSubscription(TopicConfigureSubscriptionCommand.newBuilder()
                            .setTopic(command.topic().value())
                            .setSubscription(command.subscription())
                            .setName(command.name())
                            .setValue(command.value()))
                    .build();
        }

        @Override
        public TopicCommandRecord unsubscribe(TopicCommand.Unsubscribe command, TopicCommandRecord.Builder record) {
            return record.setUnsubscribe(TopicUnsubscribeCommand.newBuilder()
                            .setTopic(command.topic().value())
                            .setSubscription(command.subscription()))
                    .build();
        }

        @Override
        public TopicCommandRecord publish(TopicCommand.Publish command, TopicCommandRecord.Builder record) {
            return record.setPublish(TopicPublishCommand.newBuilder()
                            .setTopic(command.topic().value())
                            .addAllMessages(command.messages().stream()
                                    .map(TopicCodec::toRecord)
                                    .toList()))
                    .build();
        }

        @Override
        public TopicCommandRecord advance(TopicCommand.Advance command, TopicCommandRecord.Builder record) {
            return record.setAdvance(TopicAdvanceCommand.newBuilder()
                            .setTopic(command.topic().value())
                            .setNext(command.next()))
                    .build();
        }
    }
}
