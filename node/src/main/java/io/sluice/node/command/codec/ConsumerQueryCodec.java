package io.sluice.node.command.codec;

import io.sluice.node.command.ConsumerQuery;
import io.sluice.node.model.LaterFormatException;
import io.sluice.node.model.ResourceId;
import io.sluice.record.v1.ConsumerAssignmentQuery;
import io.sluice.record.v1.ConsumerDescribeQuery;
import io.sluice.record.v1.ConsumerListGroupsQuery;
import io.sluice.record.v1.ConsumerListPipesQuery;
import io.sluice.record.v1.ConsumerListStreamsQuery;
import io.sluice.record.v1.ConsumerQueryRecord;

/** Converts queries of consumer groups to records and back. */
final class ConsumerQueryCodec {
    private ConsumerQueryCodec() {}

    static ConsumerQueryRecord toRecord(ConsumerQuery query) {
        return query.accept(ToRecord.INSTANCE, ConsumerQueryRecord.newBuilder());
    }

    static ConsumerQuery fromRecord(ConsumerQueryRecord record) {
        return switch (record.getQueryCase()) {
            case DESCRIBE -> describe(record.getDescribe());
            case ASSIGNMENT -> assignment(record.getAssignment());
            case LIST_GROUPS -> listGroups(record.getListGroups());
            case LIST_PIPES -> new ConsumerQuery.ListPipes();
            case LIST_STREAMS -> new ConsumerQuery.ListStreams();
            case QUERY_NOT_SET -> throw new LaterFormatException("a query is unknown here");
        };
    }

    private static ConsumerQuery describe(ConsumerDescribeQuery record) {
        return new ConsumerQuery.Describe(new ResourceId(record.getStream()), record.getGroup());
    }

    private static ConsumerQuery assignment(ConsumerAssignmentQuery record) {
        return new ConsumerQuery.Assignment(new ResourceId(record.getStream()), record.getGroup(), record.getMember());
    }

    private static ConsumerQuery listGroups(ConsumerListGroupsQuery record) {
        return new ConsumerQuery.ListGroups(new ResourceId(record.getStream()));
    }

    private enum ToRecord implements ConsumerQuery.Rules<ConsumerQueryRecord.Builder, ConsumerQueryRecord> {
        INSTANCE;

        @Override
        public ConsumerQueryRecord describe(ConsumerQuery.Describe query, ConsumerQueryRecord.Builder record) {
            return record.setDescribe(ConsumerDescribeQuery.newBuilder()
                            .setStream(query.stream().value())
                            .setGroup(query.group()))
                    .build();
        }

        @Override
        public ConsumerQueryRecord assignment(ConsumerQuery.Assignment query, ConsumerQueryRecord.Builder record) {
            return record.setAssignment(ConsumerAssignmentQuery.newBuilder()
                            .setStream(query.stream().value())
                            .setGroup(query.group())
                            .setMember(query.member()))
                    .build();
        }

        @Override
        public ConsumerQueryRecord listGroups(ConsumerQuery.ListGroups query, ConsumerQueryRecord.Builder record) {
            return record.setListGroups(ConsumerListGroupsQuery.newBuilder()
                            .setStream(query.stream().value()))
                    .build();
        }

        @Override
        public ConsumerQueryRecord listPipes(ConsumerQuery.ListPipes query, ConsumerQueryRecord.Builder record) {
            return record.setListPipes(ConsumerListPipesQuery.getDefaultInstance())
                    .build();
        }

        @Override
        public ConsumerQueryRecord listStreams(ConsumerQuery.ListStreams query, ConsumerQueryRecord.Builder record) {
            return record.setListStreams(ConsumerListStreamsQuery.getDefaultInstance())
                    .build();
        }
    }
}
