package io.sluice.node.command.codec;

import io.sluice.node.command.QueueReply;
import io.sluice.node.command.TraceEvent;
import io.sluice.record.v1.ReplyRecord;
import io.sluice.record.v1.TraceEventRecord;
import io.sluice.record.v1.TracedRecord;

/** Encodes trace events in replies and rows. */
public final class TraceCodec {
    private TraceCodec() {}

    public static TraceEventRecord toRecord(TraceEvent event) {
        return TraceEventRecord.newBuilder()
                .setKind(event.kind().number())
                .setMillis(event.millis())
                .setLease(event.lease())
                .setUntilMillis(event.untilMillis())
                .setWho(event.who())
                .build();
    }

    public static TraceEvent fromRecord(TraceEventRecord record) {
        return new TraceEvent(
                TraceEvent.Kind.of(record.getKind()),
                record.getMillis(),
                record.getLease(),
                record.getUntilMillis(),
                record.getWho());
    }

    static ReplyRecord toRecord(QueueReply.Traced reply) {
        TracedRecord.Builder traced = TracedRecord.newBuilder().setKept(reply.kept());
        reply.events().forEach(event -> traced.addEvents(toRecord(event)));
        return ReplyRecord.newBuilder().setTraced(traced).build();
    }

    static QueueReply.Traced fromRecord(TracedRecord record) {
        return new QueueReply.Traced(
                record.getKept(),
                record.getEventsList().stream().map(TraceCodec::fromRecord).toList());
    }
}
