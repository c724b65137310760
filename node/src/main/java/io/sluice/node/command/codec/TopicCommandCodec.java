package io.sluice.node.command.codec;

import io.sluice.node.command.TopicCommand;
import io.sluice.node.model.LaterFormatException;
import io.sluice.node.model.ResourceId;
import io.sluice.record.v1.TopicAdvanceCommand;
import io.sluice.record.v1.TopicAdvanceReplayCommand;
import io.sluice.record.v1.TopicChangeEntriesCommand;
import io.sluice.record.v1.TopicChangeTagsCommand;
import io.sluice.record.v1.TopicCommandRecord;
import io.sluice.record.v1.TopicConfigureCommand;
import io.sluice.record.v1.TopicConfigureSubscriptionCommand;
import io.sluice.record.v1.TopicConfirmSubscriptionCommand;
import io.sluice.record.v1.TopicCreateCommand;
import io.sluice.record.v1.TopicDeactivateCommand;
import io.sluice.record.v1.TopicEnqueueCommand;
import io.sluice.record.v1.TopicPublishCommand;
import io.sluice.record.v1.TopicRedeliverCommand;
import io.sluice.record.v1.TopicReplacePolicyCommand;
import io.sluice.record.v1.TopicReportAttemptsCommand;
import io.sluice.record.v1.TopicSendDirectCommand;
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
            case REPLACE_POLICY -> replacePolicy(record.getReplacePolicy());
            case CONFIRM_SUBSCRIPTION -> confirmSubscription(record.getConfirmSubscription());
            case DEACTIVATE -> deactivate(record.getDeactivate());
            case ENQUEUE -> enqueue(record.getEnqueue());
            case SEND_DIRECT -> sendDirect(record.getSendDirect());
            case REPORT_ATTEMPTS -> reportAttempts(record.getReportAttempts());
            case REDELIVER -> redeliver(record.getRedeliver());
            case ADVANCE_REPLAY -> advanceReplay(record.getAdvanceReplay());
            case CHANGE_ENTRIES -> changeEntries(record.getChangeEntries());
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

    private static TopicCommand replacePolicy(TopicReplacePolicyCommand record) {
        return new TopicCommand.ReplacePolicy(
                new ResourceId(record.getTopic()), record.getExpected(), record.getReplacement());
    }

    private static TopicCommand confirmSubscription(TopicConfirmSubscriptionCommand record) {
        return new TopicCommand.ConfirmSubscription(
                new ResourceId(record.getTopic()),
                record.getSubscription(),
                record.getTokenMillis(),
                record.getAuthenticated());
    }

    private static TopicCommand deactivate(TopicDeactivateCommand record) {
        return new TopicCommand.Deactivate(new ResourceId(record.getTopic()), record.getSubscription());
    }

    private static TopicCommand enqueue(TopicEnqueueCommand record) {
        return new TopicCommand.Enqueue(
                new ResourceId(record.getTopic()), record.getReplay(), JournalCodec.fromRecord(record.getBatch()));
    }

    private static TopicCommand sendDirect(TopicSendDirectCommand record) {
        return new TopicCommand.SendDirect(
                new ResourceId(record.getTopic()), record.getProtocol(), BytesCodec.keep(record.getPayload()));
    }

    private static TopicCommand reportAttempts(TopicReportAttemptsCommand record) {
        return new TopicCommand.ReportAttempts(
                new ResourceId(record.getTopic()),
                record.getReportsList().stream().map(OutboundCodec::fromRecord).toList());
    }

    private static TopicCommand redeliver(TopicRedeliverCommand record) {
        return new TopicCommand.Redeliver(
                new ResourceId(record.getTopic()),
                record.getSubscription(),
                record.getSinceMillis(),
                record.getAfter());
    }

    private static TopicCommand advanceReplay(TopicAdvanceReplayCommand record) {
        return new TopicCommand.AdvanceReplay(
                new ResourceId(record.getTopic()), record.getSubscription(), record.getReplay(), record.getNext());
    }

    private static TopicCommand changeEntries(TopicChangeEntriesCommand record) {
        return new TopicCommand.ChangeEntries(
                new ResourceId(record.getTopic()),
                record.getExpectedList().stream().map(OutboundCodec::fromRecord).toList(),
                record.getWrittenList().stream().map(OutboundCodec::fromRecord).toList(),
                record.getDeletedPrefixesList());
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

        @Override
        public TopicCommandRecord replacePolicy(TopicCommand.ReplacePolicy command, TopicCommandRecord.Builder record) {
            return record.setReplacePolicy(TopicReplacePolicyCommand.newBuilder()
                            .setTopic(command.topic().value())
                            .setExpected(command.expected())
                            .setReplacement(command.replacement()))
                    .build();
        }

        @Override
        public TopicCommandRecord confirmSubscription(
                TopicCommand.ConfirmSubscription command, TopicCommandRecord.Builder record) {
            return record.setConfirmSubscription(TopicConfirmSubscriptionCommand.newBuilder()
                            .setTopic(command.topic().value())
                            .setSubscription(command.subscription())
                            .setTokenMillis(command.tokenMillis())
                            .setAuthenticated(command.authenticated()))
                    .build();
        }

        @Override
        public TopicCommandRecord deactivate(TopicCommand.Deactivate command, TopicCommandRecord.Builder record) {
            return record.setDeactivate(TopicDeactivateCommand.newBuilder()
                            .setTopic(command.topic().value())
                            .setSubscription(command.subscription()))
                    .build();
        }

        @Override
        public TopicCommandRecord enqueue(TopicCommand.Enqueue command, TopicCommandRecord.Builder record) {
            return record.setEnqueue(TopicEnqueueCommand.newBuilder()
                            .setTopic(command.topic().value())
                            .setReplay(command.replay())
                            .setBatch(JournalCodec.toRecord(command.batch())))
                    .build();
        }

        @Override
        public TopicCommandRecord sendDirect(TopicCommand.SendDirect command, TopicCommandRecord.Builder record) {
            return record.setSendDirect(TopicSendDirectCommand.newBuilder()
                            .setTopic(command.topic().value())
                            .setProtocol(command.protocol())
                            .setPayload(BytesCodec.wrap(command.payload())))
                    .build();
        }

        @Override
        public TopicCommandRecord reportAttempts(
                TopicCommand.ReportAttempts command, TopicCommandRecord.Builder record) {
            return record.setReportAttempts(TopicReportAttemptsCommand.newBuilder()
                            .setTopic(command.topic().value())
                            .addAllReports(command.reports().stream()
                                    .map(OutboundCodec::toRecord)
                                    .toList()))
                    .build();
        }

        @Override
        public TopicCommandRecord redeliver(TopicCommand.Redeliver command, TopicCommandRecord.Builder record) {
            return record.setRedeliver(TopicRedeliverCommand.newBuilder()
                            .setTopic(command.topic().value())
                            .setSubscription(command.subscription())
                            .setSinceMillis(command.sinceMillis())
                            .setAfter(command.after()))
                    .build();
        }

        @Override
        public TopicCommandRecord advanceReplay(TopicCommand.AdvanceReplay command, TopicCommandRecord.Builder record) {
            return record.setAdvanceReplay(TopicAdvanceReplayCommand.newBuilder()
                            .setTopic(command.topic().value())
                            .setSubscription(command.subscription())
                            .setReplay(command.replay())
                            .setNext(command.next()))
                    .build();
        }

        @Override
        public TopicCommandRecord changeEntries(TopicCommand.ChangeEntries command, TopicCommandRecord.Builder record) {
            return record.setChangeEntries(TopicChangeEntriesCommand.newBuilder()
                            .setTopic(command.topic().value())
                            .addAllExpected(command.expected().stream()
                                    .map(OutboundCodec::toRecord)
                                    .toList())
                            .addAllWritten(command.written().stream()
                                    .map(OutboundCodec::toRecord)
                                    .toList())
                            .addAllDeletedPrefixes(command.deletedPrefixes()))
                    .build();
        }
    }
}
