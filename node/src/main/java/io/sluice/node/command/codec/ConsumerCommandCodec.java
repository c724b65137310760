package io.sluice.node.command.codec;

import io.sluice.node.command.ConsumerCommand;
import io.sluice.node.command.LeaseState;
import io.sluice.node.model.LaterFormatException;
import io.sluice.node.model.ResourceId;
import io.sluice.record.v1.ConsumerCheckpointCommand;
import io.sluice.record.v1.ConsumerCommandRecord;
import io.sluice.record.v1.ConsumerCreateCommand;
import io.sluice.record.v1.ConsumerCreatePipeCommand;
import io.sluice.record.v1.ConsumerDeleteCommand;
import io.sluice.record.v1.ConsumerHeartbeatCommand;
import io.sluice.record.v1.ConsumerJoinCommand;
import io.sluice.record.v1.ConsumerLeaveCommand;
import io.sluice.record.v1.ConsumerReleaseCommand;
import io.sluice.record.v1.ConsumerResetCommand;
import io.sluice.record.v1.ConsumerWeighCommand;

/** Converts commands of consumer groups to records and back. */
final class ConsumerCommandCodec {
    private ConsumerCommandCodec() {}

    static ConsumerCommandRecord toRecord(ConsumerCommand command) {
        return command.accept(ToRecord.INSTANCE, ConsumerCommandRecord.newBuilder());
    }

    static ConsumerCommand fromRecord(ConsumerCommandRecord record) {
        return switch (record.getCommandCase()) {
            case CREATE -> create(record.getCreate());
            case CREATE_PIPE -> createPipe(record.getCreatePipe());
            case DELETE -> delete(record.getDelete());
            case JOIN -> join(record.getJoin());
            case LEAVE -> leave(record.getLeave());
            case CHECKPOINT -> checkpoint(record.getCheckpoint());
            case RELEASE ->
                new ConsumerCommand.Release(record.getRelease().getCheckpointsList().stream()
                        .map(ConsumerCommandCodec::checkpoint)
                        .toList());
            case RESET -> reset(record.getReset());
            case WEIGH -> weigh(record.getWeigh());
            case HEARTBEAT -> heartbeat(record.getHeartbeat());
            case COMMAND_NOT_SET -> throw new LaterFormatException("a command is unknown here");
        };
    }

    private static ConsumerCommand create(ConsumerCreateCommand record) {
        return new ConsumerCommand.Create(
                new ResourceId(record.getStream()),
                record.getGroup(),
                record.getPositionsList().stream()
                        .map(ConsumerCodec::fromRecord)
                        .toList());
    }

    private static ConsumerCommand createPipe(ConsumerCreatePipeCommand record) {
        return new ConsumerCommand.CreatePipe(
                ConsumerCodec.fromRecord(record.getPipe()),
                record.getPositionsList().stream()
                        .map(ConsumerCodec::fromRecord)
                        .toList());
    }

    private static ConsumerCommand delete(ConsumerDeleteCommand record) {
        return new ConsumerCommand.Delete(new ResourceId(record.getStream()), record.getGroup());
    }

    private static ConsumerCommand join(ConsumerJoinCommand record) {
        return new ConsumerCommand.Join(
                new ResourceId(record.getStream()), record.getGroup(), ConsumerCodec.fromRecord(record.getMember()));
    }

    private static ConsumerCommand leave(ConsumerLeaveCommand record) {
        return new ConsumerCommand.Leave(new ResourceId(record.getStream()), record.getGroup(), record.getMember());
    }

    private static ConsumerCommand.Checkpoint checkpoint(ConsumerCheckpointCommand record) {
        return new ConsumerCommand.Checkpoint(
                new ResourceId(record.getStream()),
                record.getGroup(),
                record.getMember(),
                record.getFencingNumber(),
                ConsumerCodec.fromRecord(record.getPosition()),
                LeaseState.of(record.getAfter()));
    }

    private static ConsumerCommand reset(ConsumerResetCommand record) {
        return new ConsumerCommand.Reset(
                new ResourceId(record.getStream()),
                record.getGroup(),
                record.getPositionsList().stream()
                        .map(ConsumerCodec::fromRecord)
                        .toList());
    }

    private static ConsumerCommand weigh(ConsumerWeighCommand record) {
        return new ConsumerCommand.Weigh(
                new ResourceId(record.getStream()), record.getGroup(), record.getShardsList(), record.getWeightsList());
    }

    private static ConsumerCommand heartbeat(ConsumerHeartbeatCommand record) {
        return new ConsumerCommand.Heartbeat(record.getMembersList());
    }

    private enum ToRecord implements ConsumerCommand.Rules<ConsumerCommandRecord.Builder, ConsumerCommandRecord> {
        INSTANCE;

        @Override
        public ConsumerCommandRecord release(ConsumerCommand.Release command, ConsumerCommandRecord.Builder record) {
            ConsumerReleaseCommand.Builder release = ConsumerReleaseCommand.newBuilder();
            command.checkpoints()
                    .forEach(one -> release.addCheckpoints(
                            checkpoint(one, ConsumerCommandRecord.newBuilder()).getCheckpoint()));
            return record.setRelease(release).build();
        }

        @Override
        public ConsumerCommandRecord create(ConsumerCommand.Create command, ConsumerCommandRecord.Builder record) {
            return record.setCreate(ConsumerCreateCommand.newBuilder()
                            .setStream(command.stream().value())
                            .setGroup(command.group())
                            .addAllPositions(command.positions().stream()
                                    .map(ConsumerCodec::toRecord)
                                    .toList()))
                    .build();
        }

        @Override
        public ConsumerCommandRecord createPipe(
                ConsumerCommand.CreatePipe command, ConsumerCommandRecord.Builder record) {
            return record.setCreatePipe(ConsumerCreatePipeCommand.newBuilder()
                            .setPipe(ConsumerCodec.toRecord(command.pipe()))
                            .addAllPositions(command.positions().stream()
                                    .map(ConsumerCodec::toRecord)
                                    .toList()))
                    .build();
        }

        @Override
        public ConsumerCommandRecord delete(ConsumerCommand.Delete command, ConsumerCommandRecord.Builder record) {
            return record.setDelete(ConsumerDeleteCommand.newBuilder()
                            .setStream(command.stream().value())
                            .setGroup(command.group()))
                    .build();
        }

        @Override
        public ConsumerCommandRecord join(ConsumerCommand.Join command, ConsumerCommandRecord.Builder record) {
            return record.setJoin(ConsumerJoinCommand.newBuilder()
                            .setStream(command.stream().value())
                            .setGroup(command.group())
                            .setMember(ConsumerCodec.toRecord(command.member())))
                    .build();
        }

        @Override
        public ConsumerCommandRecord leave(ConsumerCommand.Leave command, ConsumerCommandRecord.Builder record) {
            return record.setLeave(ConsumerLeaveCommand.newBuilder()
                            .setStream(command.stream().value())
                            .setGroup(command.group())
                            .setMember(command.member()))
                    .build();
        }

        @Override
        public ConsumerCommandRecord checkpoint(
                ConsumerCommand.Checkpoint command, ConsumerCommandRecord.Builder record) {
            return record.setCheckpoint(ConsumerCheckpointCommand.newBuilder()
                            .setStream(command.stream().value())
                            .setGroup(command.group())
                            .setMember(command.member())
                            .setFencingNumber(command.fencingNumber())
                            .setPosition(ConsumerCodec.toRecord(command.position()))
                            .setAfter(command.after().number()))
                    .build();
        }

        @Override
        public ConsumerCommandRecord reset(ConsumerCommand.Reset command, ConsumerCommandRecord.Builder record) {
            return record.setReset(ConsumerResetCommand.newBuilder()
                            .setStream(command.stream().value())
                            .setGroup(command.group())
                            .addAllPositions(command.positions().stream()
                                    .map(ConsumerCodec::toRecord)
                                    .toList()))
                    .build();
        }

        @Override
        public ConsumerCommandRecord weigh(ConsumerCommand.Weigh command, ConsumerCommandRecord.Builder record) {
            return record.setWeigh(ConsumerWeighCommand.newBuilder()
                            .setStream(command.stream().value())
                            .setGroup(command.group())
                            .addAllShards(command.shards())
                            .addAllWeights(command.weights()))
                    .build();
        }

        @Override
        public ConsumerCommandRecord heartbeat(
                ConsumerCommand.Heartbeat command, ConsumerCommandRecord.Builder record) {
            return record.setHeartbeat(ConsumerHeartbeatCommand.newBuilder().addAllMembers(command.members()))
                    .build();
        }
    }
}
