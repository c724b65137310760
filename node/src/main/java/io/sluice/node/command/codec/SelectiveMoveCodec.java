package io.sluice.node.command.codec;

import io.sluice.node.command.BrowseCursor;
import io.sluice.node.command.DeadLetterCount;
import io.sluice.node.command.MessageOrigin;
import io.sluice.node.command.QueueQuery;
import io.sluice.node.command.QueueReply;
import io.sluice.node.command.SelectiveMove;
import io.sluice.node.command.SelectivePass;
import io.sluice.record.v1.GraveRecord;
import io.sluice.record.v1.GravesRecord;
import io.sluice.record.v1.PickPassRecord;
import io.sluice.record.v1.PickRecord;
import io.sluice.record.v1.PickingRecord;
import io.sluice.record.v1.ReplyRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/** Encodes selections of dead letters and selective moves in commands, replies and rows. */
public final class SelectiveMoveCodec {
    private SelectiveMoveCodec() {}

    public static PickingRecord toRecord(SelectiveMove selectiveMove) {
        return PickingRecord.newBuilder()
                .setFilter(BrowseCodec.toRecord(new QueueQuery.Browse(
                        MessageOrigin.NO_QUEUE,
                        selectiveMove.filter(),
                        selectiveMove.cursor(),
                        OptionalLong.empty(),
                        0,
                        0,
                        0)))
                .setCursor(BrowseCodec.toRecord(selectiveMove.cursor()))
                .setScanned(selectiveMove.scanned())
                .setDone(selectiveMove.done())
                .addAllTargets(selectiveMove.targets())
                .setPass(PickPassRecord.newBuilder()
                        .setUntil(BrowseCodec.toRecord(selectiveMove.pass().until()))
                        .setPassedOver(selectiveMove.pass().passedOver())
                        .addAllGroups(selectiveMove.pass().groups())
                        .setNotBeforeMillis(selectiveMove.pass().notBeforeMillis())
                        .setProgressMillis(selectiveMove.pass().progressMillis()))
                .build();
    }

    public static SelectiveMove fromRecord(PickingRecord record) {
        return new SelectiveMove(
                BrowseCodec.fromRecord(record.getFilter()).filter(),
                BrowseCodec.fromRecord(record.getCursor()),
                record.getScanned(),
                record.getDone(),
                record.getTargetsList(),
                pass(record));
    }

    /** A record without a pass comes from an earlier release: it becomes a first pass to the end of the queue. */
    private static SelectivePass pass(PickingRecord record) {
        PickPassRecord pass = record.getPass();
        return record.hasPass()
                ? new SelectivePass(
                        BrowseCodec.fromRecord(pass.getUntil()),
                        pass.getPassedOver(),
                        pass.getGroupsList(),
                        pass.getNotBeforeMillis(),
                        pass.getProgressMillis())
                : SelectivePass.first(BrowseCursor.END, 0);
    }

    static ReplyRecord toRecord(QueueReply.SelectiveMoveStep reply) {
        return ReplyRecord.newBuilder()
                .setPick(PickRecord.newBuilder()
                        .setNumber(reply.number())
                        .setPicking(toRecord(reply.selection()))
                        .setMost(reply.most()))
                .build();
    }

    static QueueReply.SelectiveMoveStep fromRecord(PickRecord record) {
        return new QueueReply.SelectiveMoveStep(record.getNumber(), fromRecord(record.getPicking()), record.getMost());
    }

    static ReplyRecord toRecord(QueueReply.DeadLetterCounts reply) {
        GravesRecord.Builder record = GravesRecord.newBuilder()
                .setNext(BrowseCodec.toRecord(reply.next()))
                .setMore(reply.more())
                .setScanned(reply.scanned())
                .setFailed(reply.failed())
                .setAtMillis(reply.atMillis());
        for (DeadLetterCount count : reply.counts()) {
            record.addGraves(GraveRecord.newBuilder()
                    .setReason(count.reason())
                    .setSource(count.source())
                    .setCount(count.count())
                    .setFirstMillis(count.firstMillis())
                    .setLastMillis(count.lastMillis())
                    .addAllIds(SelectionCodec.ids(count.ids())));
        }
        return ReplyRecord.newBuilder().setGraves(record).build();
    }

    static QueueReply.DeadLetterCounts fromRecord(GravesRecord record) {
        List<DeadLetterCount> counts = new ArrayList<>(record.getGravesCount());
        for (GraveRecord one : record.getGravesList()) {
            counts.add(new DeadLetterCount(
                    one.getReason(),
                    one.getSource(),
                    one.getCount(),
                    one.getFirstMillis(),
                    one.getLastMillis(),
                    SelectionCodec.idsOf(one.getIdsList())));
        }
        return new QueueReply.DeadLetterCounts(
                counts,
                BrowseCodec.fromRecord(record.getNext()),
                record.getMore(),
                record.getScanned(),
                record.getFailed(),
                record.getAtMillis());
    }
}
