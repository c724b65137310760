package io.sluice.node.command.codec;

import io.sluice.node.command.GroupState;
import io.sluice.node.command.Query;
import io.sluice.node.command.QueueQuery;
import io.sluice.node.model.ResourceId;
import io.sluice.record.v1.GetScheduleQuery;
import io.sluice.record.v1.GravesQuery;
import io.sluice.record.v1.ListGroupsQuery;
import io.sluice.record.v1.ListSchedulesQuery;
import io.sluice.record.v1.QueryRecord;
import io.sluice.record.v1.ReadLeasedQuery;
import io.sluice.record.v1.ResourceQuery;
import io.sluice.record.v1.TraceQuery;
import java.util.Optional;

/** Encodes {@link QueueQuery}. */
final class QueueQueryCodec {
    private QueueQueryCodec() {}

    static QueryRecord toRecord(QueueQuery query) {
        return query.accept(ToRecord.INSTANCE, QueryRecord.newBuilder());
    }

    static Query fromRecord(QueryRecord record) {
        return switch (record.getQueryCase()) {
            case DESCRIBE_QUEUE ->
                new QueueQuery.DescribeQueue(
                        new ResourceId(record.getDescribeQueue().getResource()));
            case PEEK -> new QueueQuery.Peek(new ResourceId(record.getPeek().getResource()));
            case READ_LEASED ->
                new QueueQuery.ReadLeased(
                        new ResourceId(record.getReadLeased().getQueue()),
                        QueueReplyCodec.fromRecords(record.getReadLeased().getMessagesList()));
            case LIST_MOVES -> new QueueQuery.ListMoves(resource(record.getListMoves()));
            case LIST_GROUPS -> listGroups(record.getListGroups());
            case DESCRIBE_DELIVERY -> new QueueQuery.DescribeDelivery(resource(record.getDescribeDelivery()));
            case LIST_TAGS -> new QueueQuery.ListTags(resource(record.getListTags()));
            case GET_SCHEDULE ->
                new QueueQuery.GetSchedule(
                        new ResourceId(record.getGetSchedule().getQueue()),
                        record.getGetSchedule().getId());
            case LIST_SCHEDULES ->
                new QueueQuery.ListSchedules(
                        new ResourceId(record.getListSchedules().getQueue()),
                        record.getListSchedules().getAfterMillis(),
                        record.getListSchedules().getAfterNumber(),
                        record.getListSchedules().getSchedulesMax());
            case DUE_SCHEDULES -> new QueueQuery.DueSchedules(resource(record.getDueSchedules()));
            case TRACE ->
                new QueueQuery.Trace(
                        new ResourceId(record.getTrace().getQueue()),
                        new ResourceId(record.getTrace().getOriginQueue()),
                        record.getTrace().getOriginSequence());
            case BROWSE -> BrowseCodec.fromRecord(record.getBrowse());
            case GRAVES ->
                new QueueQuery.CountDeadLetters(
                        BrowseCodec.fromRecord(record.getGraves().getLook()));
            default -> throw new IllegalArgumentException("unexpected query " + record.getQueryCase());
        };
    }

    private static ResourceId resource(ResourceQuery record) {
        return new ResourceId(record.getResource());
    }

    private static Query listGroups(ListGroupsQuery record) {
        return new QueueQuery.ListGroups(
                new ResourceId(record.getQueue()),
                record.getState() == 0 ? Optional.empty() : Optional.of(GroupState.of(record.getState())),
                record.getAfter(),
                record.getGroupsMax());
    }

    private enum ToRecord implements QueueQuery.Rules<QueryRecord.Builder, QueryRecord> {
        INSTANCE;

        @Override
        public QueryRecord describeQueue(QueueQuery.DescribeQueue query, QueryRecord.Builder record) {
            return record.setDescribeQueue(
                            ResourceQuery.newBuilder().setResource(query.queue().value()))
                    .build();
        }

        @Override
        public QueryRecord peek(QueueQuery.Peek query, QueryRecord.Builder record) {
            return record.setPeek(ResourceQuery.newBuilder()
                            .setResource(query.resource().value()))
                    .build();
        }

        @Override
        public QueryRecord readLeased(QueueQuery.ReadLeased query, QueryRecord.Builder record) {
            return record.setReadLeased(ReadLeasedQuery.newBuilder()
                            .setQueue(query.queue().value())
                            .addAllMessages(QueueReplyCodec.toRecords(query.messages())))
                    .build();
        }

        @Override
        public QueryRecord listMoves(QueueQuery.ListMoves query, QueryRecord.Builder record) {
            return record.setListMoves(
                            ResourceQuery.newBuilder().setResource(query.queue().value()))
                    .build();
        }

        @Override
        public QueryRecord describeDelivery(QueueQuery.DescribeDelivery query, QueryRecord.Builder record) {
            return record.setDescribeDelivery(
                            ResourceQuery.newBuilder().setResource(query.queue().value()))
                    .build();
        }

        @Override
        public QueryRecord listGroups(QueueQuery.ListGroups query, QueryRecord.Builder record) {
            return record.setListGroups(ListGroupsQuery.newBuilder()
                            .setQueue(query.queue().value())
                            .setState(query.state().map(GroupState::number).orElse(0))
                            .setAfter(query.after())
                            .setGroupsMax(query.groupsMax()))
                    .build();
        }

        @Override
        public QueryRecord listTags(QueueQuery.ListTags query, QueryRecord.Builder record) {
            return record.setListTags(
                            ResourceQuery.newBuilder().setResource(query.queue().value()))
                    .build();
        }

        @Override
        public QueryRecord getSchedule(QueueQuery.GetSchedule query, QueryRecord.Builder record) {
            return record.setGetSchedule(GetScheduleQuery.newBuilder()
                            .setQueue(query.queue().value())
                            .setId(query.id()))
                    .build();
        }

        @Override
        public QueryRecord listSchedules(QueueQuery.ListSchedules query, QueryRecord.Builder record) {
            return record.setListSchedules(ListSchedulesQuery.newBuilder()
                            .setQueue(query.queue().value())
                            .setAfterMillis(query.afterMillis())
                            .setAfterNumber(query.afterNumber())
                            .setSchedulesMax(query.schedulesMax()))
                    .build();
        }

        @Override
        public QueryRecord dueSchedules(QueueQuery.DueSchedules query, QueryRecord.Builder record) {
            return record.setDueSchedules(
                            ResourceQuery.newBuilder().setResource(query.queue().value()))
                    .build();
        }

        @Override
        public QueryRecord trace(QueueQuery.Trace query, QueryRecord.Builder record) {
            return record.setTrace(TraceQuery.newBuilder()
                            .setQueue(query.queue().value())
                            .setOriginQueue(query.originQueue().value())
                            .setOriginSequence(query.originSequence()))
                    .build();
        }

        @Override
        public QueryRecord browse(QueueQuery.Browse query, QueryRecord.Builder record) {
            return record.setBrowse(BrowseCodec.toRecord(query)).build();
        }

        @Override
        public QueryRecord counts(QueueQuery.CountDeadLetters query, QueryRecord.Builder record) {
            return record.setGraves(GravesQuery.newBuilder().setLook(BrowseCodec.toRecord(query.read())))
                    .build();
        }
    }
}
