package io.sluice.node.state.queue;

import io.sluice.node.command.MoveState;
import io.sluice.node.command.codec.OutboxMessageCodec;
import io.sluice.node.command.codec.SelectiveMoveCodec;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.TabletId;
import io.sluice.node.state.ProtobufRowCodec;
import io.sluice.node.state.RowCodec;
import io.sluice.record.v1.ArrivalsRecord;
import io.sluice.record.v1.MoveRecord;
import io.sluice.record.v1.RunningMoveRecord;
import java.util.Optional;

/** Codecs of redrive policies and message move tasks. */
final class MoveRowsCodec {
    static final RowCodec<RedriveRow> REDRIVE = ProtobufRowCodec.of(
            row -> io.sluice.record.v1.RedriveRow.newBuilder()
                    .setTarget(row.target().value())
                    .setTablet(row.tablet().value())
                    .setReceivesMax(row.receivesMax())
                    .setGone(row.goneMillis() != 0)
                    .setGoneMillis(row.goneMillis())
                    .setName(row.name())
                    .build(),
            bytes -> {
                io.sluice.record.v1.RedriveRow record = io.sluice.record.v1.RedriveRow.parseFrom(bytes);
                return new RedriveRow(
                        new ResourceId(record.getTarget()),
                        new TabletId(record.getTablet()),
                        record.getReceivesMax(),
                        record.getGone() && record.getGoneMillis() == 0 ? 1 : record.getGoneMillis(),
                        record.getName());
            });

    static final RowCodec<MoveRow> MOVE = ProtobufRowCodec.of(
            row -> {
                MoveRecord.Builder record = MoveRecord.newBuilder()
                        .setState(row.state().number())
                        .setPerSecond(row.perSecond())
                        .setStartedMillis(row.startedMillis())
                        .setToMove(row.toMove())
                        .setMoved(row.moved())
                        .setUnderWay(row.underWay())
                        .setPaidMillis(row.paidMillis())
                        .setFailure(row.failure());
                row.destination().ifPresent(to -> record.setDestination(OutboxMessageCodec.toRecord(to)));
                row.selection().ifPresent(selection -> record.setPicking(SelectiveMoveCodec.toRecord(selection)));
                return record.build();
            },
            bytes -> {
                MoveRecord record = MoveRecord.parseFrom(bytes);
                return new MoveRow(
                        MoveState.of(record.getState()),
                        new MoveRow.Terms(
                                record.hasDestination()
                                        ? Optional.of(OutboxMessageCodec.fromRecord(record.getDestination()))
                                        : Optional.empty(),
                                record.getPerSecond(),
                                record.getStartedMillis(),
                                record.getToMove()),
                        new MoveRow.Progress(record.getMoved(), record.getUnderWay(), record.getPaidMillis()),
                        record.getFailure(),
                        record.hasPicking()
                                ? Optional.of(SelectiveMoveCodec.fromRecord(record.getPicking()))
                                : Optional.empty());
            },
            row -> 256 + (row.selection().isPresent() ? 1024 : 0));

    static final RowCodec<RunningMoveRow> RUNNING = ProtobufRowCodec.of(
            row -> RunningMoveRecord.newBuilder().setNumber(row.number()).build(),
            bytes -> new RunningMoveRow(RunningMoveRecord.parseFrom(bytes).getNumber()));

    private MoveRowsCodec() {}

    static ArrivalsRecord toRecord(ArrivalsCount arrivals) {
        return ArrivalsRecord.newBuilder()
                .setNext(arrivals.next())
                .setCount(arrivals.count())
                .setFloorMillis(arrivals.floorMillis())
                .build();
    }

    static ArrivalsCount fromRecord(ArrivalsRecord record) {
        return new ArrivalsCount(record.getNext(), record.getCount(), record.getFloorMillis());
    }
}
