package io.sluice.node.command.codec;

import io.sluice.node.command.QueueReply;
import io.sluice.node.command.Reply;
import io.sluice.node.command.ThrottleReason;
import io.sluice.record.v1.QueueDescribedRecord;
import io.sluice.record.v1.ReadinessRecord;
import io.sluice.record.v1.ReceivedOneRecord;
import io.sluice.record.v1.ReceivedRecord;
import io.sluice.record.v1.RepliesListRecord;
import io.sluice.record.v1.ReplyRecord;
import io.sluice.record.v1.SentOneRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Encodes {@link QueueReply}. */
final class QueueReplyCodec {
    private QueueReplyCodec() {}

    static ReplyRecord toRecord(QueueReply reply) {
        return reply.accept(ToRecord.INSTANCE);
    }

    static Reply fromRecord(ReplyRecord record) {
        return switch (record.getReplyCase()) {
            case SENT_ONE ->
                new QueueReply.SentOne(
                        record.getSentOne().getSequence(), record.getSentOne().getReplayed());
            case SENT -> new QueueReply.Sent(list(record.getSent()));
            case RECEIVED -> received(record.getReceived());
            case SETTLED -> new QueueReply.Settled(list(record.getSettled()));
            case QUEUE_DESCRIBED -> described(record.getQueueDescribed());
            case GRAVES -> SelectiveMoveCodec.fromRecord(record.getGraves());
            case PICK -> SelectiveMoveCodec.fromRecord(record.getPick());
            case READINESS ->
                new QueueReply.Readiness(
                        record.getReadiness().getExists(),
                        record.getReadiness().getReady(),
                        record.getReadiness().getNextDueMillis(),
                        record.getReadiness().getWaitMillis());
            case MOVE_STARTED ->
                new QueueReply.MoveStarted(record.getMoveStarted().getNumber());
            case MOVE_CANCELLED ->
                new QueueReply.MoveCancelled(record.getMoveCancelled().getMoved());
            case MOVES -> MoveRepliesCodec.fromRecord(record.getMoves());
            case GROUP_CHANGED -> GroupCodec.fromRecord(record.getGroupChanged());
            case GROUPS -> GroupCodec.fromRecord(record.getGroups());
            case DELIVERY_DESCRIBED -> DeliveryCodec.fromRecord(record.getDeliveryDescribed());
            case SCHEDULED -> ScheduleCodec.fromRecord(record.getScheduled());
            case SCHEDULES -> ScheduleCodec.fromRecord(record.getSchedules());
            case RAN -> new QueueReply.Ran(record.getRan().getRuns());
            case TRACED -> TraceCodec.fromRecord(record.getTraced());
            case BROWSED -> BrowseCodec.fromRecord(record.getBrowsed());
            default -> throw new IllegalArgumentException("unexpected reply " + record.getReplyCase());
        };
    }

    private static List<Reply> list(RepliesListRecord record) {
        List<Reply> replies = new ArrayList<>(record.getRepliesCount());
        for (ReplyRecord reply : record.getRepliesList()) {
            replies.add(
                    switch (reply.getReplyCase()) {
                        case DONE -> Reply.Done.DONE;
                        case REJECTED -> OutcomeCodec.fromRecord(reply.getRejected());
                        default -> fromRecord(reply);
                    });
        }
        return replies;
    }

    private static RepliesListRecord list(List<Reply> replies) {
        RepliesListRecord.Builder record = RepliesListRecord.newBuilder();
        for (Reply reply : replies) {
            if (reply instanceof Reply.Rejected rejected) {
                record.addReplies(OutcomeCodec.toRecord(rejected));
            } else {
                record.addReplies(reply instanceof Reply.Done ? OutcomeCodec.DONE : toRecord((QueueReply) reply));
            }
        }
        return record.build();
    }

    private static Reply received(ReceivedRecord record) {
        return new QueueReply.Received(
                fromRecords(record.getMessagesList()),
                ThrottleReason.of(record.getWithheld()),
                fromRecords(record.getOmittedList()),
                record.getNextReadBytes());
    }

    static List<QueueReply.ReceivedOne> fromRecords(List<ReceivedOneRecord> records) {
        List<QueueReply.ReceivedOne> messages = new ArrayList<>(records.size());
        for (ReceivedOneRecord one : records) {
            messages.add(new QueueReply.ReceivedOne(
                    one.getSequence(),
                    one.getLease(),
                    one.getFirstReceivedMillis(),
                    one.getSentMillis(),
                    BytesCodec.slice(one.getPayload()),
                    one.hasOrigin() ? Optional.of(OutboxMessageCodec.fromRecord(one.getOrigin())) : Optional.empty()));
        }
        return messages;
    }

    static List<ReceivedOneRecord> toRecords(List<QueueReply.ReceivedOne> messages) {
        List<ReceivedOneRecord> records = new ArrayList<>(messages.size());
        for (QueueReply.ReceivedOne one : messages) {
            ReceivedOneRecord.Builder message = ReceivedOneRecord.newBuilder()
                    .setSequence(one.sequence())
                    .setLease(one.lease())
                    .setFirstReceivedMillis(one.firstReceivedMillis())
                    .setSentMillis(one.sentMillis())
                    .setPayload(BytesCodec.wrap(one.payload()));
            one.origin().ifPresent(origin -> message.setOrigin(OutboxMessageCodec.toRecord(origin)));
            records.add(message.build());
        }
        return records;
    }

    private static Reply described(QueueDescribedRecord record) {
        return new QueueReply.QueueDescribed(
                record.getName(),
                PairsCodec.fromRecords(record.getAttributesList()),
                record.getCreatedMillis(),
                record.getModifiedMillis(),
                record.getVisible(),
                record.getInFlight(),
                record.getDelayed(),
                record.getOldestMillis(),
                record.getKeys(),
                record.getWithheld());
    }

    private enum ToRecord implements QueueReply.Visitor<ReplyRecord> {
        INSTANCE;

        @Override
        public ReplyRecord sentOne(QueueReply.SentOne reply) {
            return ReplyRecord.newBuilder()
                    .setSentOne(SentOneRecord.newBuilder()
                            .setSequence(reply.sequence())
                            .setReplayed(reply.replayed()))
                    .build();
        }

        @Override
        public ReplyRecord sent(QueueReply.Sent reply) {
            return ReplyRecord.newBuilder().setSent(list(reply.messages())).build();
        }

        @Override
        public ReplyRecord counts(QueueReply.DeadLetterCounts reply) {
            return SelectiveMoveCodec.toRecord(reply);
        }

        @Override
        public ReplyRecord pick(QueueReply.SelectiveMoveStep reply) {
            return SelectiveMoveCodec.toRecord(reply);
        }

        @Override
        public ReplyRecord received(QueueReply.Received reply) {
            ReceivedRecord.Builder record = ReceivedRecord.newBuilder()
                    .addAllMessages(toRecords(reply.messages()))
                    .addAllOmitted(toRecords(reply.omitted()))
                    .setNextReadBytes(reply.nextReadBytes())
                    .setWithheld(reply.reason().number());
            return ReplyRecord.newBuilder().setReceived(record).build();
        }

        @Override
        public ReplyRecord settled(QueueReply.Settled reply) {
            return ReplyRecord.newBuilder().setSettled(list(reply.receipts())).build();
        }

        @Override
        public ReplyRecord queueDescribed(QueueReply.QueueDescribed reply) {
            return ReplyRecord.newBuilder()
                    .setQueueDescribed(QueueDescribedRecord.newBuilder()
                            .setName(reply.name())
                            .addAllAttributes(PairsCodec.toRecords(reply.attributes()))
                            .setCreatedMillis(reply.createdMillis())
                            .setModifiedMillis(reply.modifiedMillis())
                            .setVisible(reply.visible())
                            .setInFlight(reply.inFlight())
                            .setDelayed(reply.delayed())
                            .setOldestMillis(reply.oldestMillis())
                            .setKeys(reply.keys())
                            .setWithheld(reply.withheld()))
                    .build();
        }

        @Override
        public ReplyRecord readiness(QueueReply.Readiness reply) {
            return ReplyRecord.newBuilder()
                    .setReadiness(ReadinessRecord.newBuilder()
                            .setExists(reply.exists())
                            .setReady(reply.ready())
                            .setNextDueMillis(reply.nextDueMillis())
                            .setWaitMillis(reply.waitMillis()))
                    .build();
        }

        @Override
        public ReplyRecord moveStarted(QueueReply.MoveStarted reply) {
            return MoveRepliesCodec.toRecord(reply);
        }

        @Override
        public ReplyRecord moveCancelled(QueueReply.MoveCancelled reply) {
            return MoveRepliesCodec.toRecord(reply);
        }

        @Override
        public ReplyRecord groupChanged(QueueReply.GroupChanged reply) {
            return GroupCodec.toRecord(reply);
        }

        @Override
        public ReplyRecord deliveryDescribed(QueueReply.DeliveryDescribed reply) {
            return DeliveryCodec.toRecord(reply);
        }

        @Override
        public ReplyRecord groups(QueueReply.Groups reply) {
            return GroupCodec.toRecord(reply);
        }

        @Override
        public ReplyRecord moves(QueueReply.Moves reply) {
            return MoveRepliesCodec.toRecord(reply);
        }

        @Override
        public ReplyRecord scheduled(QueueReply.Scheduled reply) {
            return ScheduleCodec.toRecord(reply);
        }

        @Override
        public ReplyRecord schedules(QueueReply.Schedules reply) {
            return ScheduleCodec.toRecord(reply);
        }

        @Override
        public ReplyRecord ran(QueueReply.Ran reply) {
            return ScheduleCodec.toRecord(reply);
        }

        @Override
        public ReplyRecord traced(QueueReply.Traced reply) {
            return TraceCodec.toRecord(reply);
        }

        @Override
        public ReplyRecord browsed(QueueReply.Browsed reply) {
            return BrowseCodec.toRecord(reply);
        }
    }
}
