package io.sluice.node.state.tablet;

import io.sluice.codegen.GenerateCodec;
import io.sluice.node.command.codec.MessageCodec;
import io.sluice.node.command.codec.PipeCodec;
import io.sluice.node.command.codec.QueueValueCodec;
import io.sluice.record.v1.AppliedRecord;
import io.sluice.record.v1.CopyRecord;
import io.sluice.record.v1.DepartureRouteRecord;
import io.sluice.record.v1.ExecutedRequestsRecord;
import io.sluice.record.v1.FormatRecord;
import io.sluice.record.v1.InboxRecord;
import io.sluice.record.v1.LaneRecord;
import io.sluice.record.v1.ParcelRecord;
import io.sluice.record.v1.RepliesRecord;
import io.sluice.record.v1.ResidenceRecord;
import io.sluice.record.v1.TabletRelocationRecord;

/** The messages that the rows of every tablet are stored as. */
@GenerateCodec
interface TabletRowsCodec extends QueueValueCodec, PipeCodec {
    MessageCodec<OutboxChannelRow, LaneRecord> outboxChannel();

    MessageCodec<OutboxRow, ParcelRecord> outbox();

    MessageCodec<InboxRow, InboxRecord> inbox();

    MessageCodec<AppliedRow, AppliedRecord> applied();

    MessageCodec<FormatRow, FormatRecord> format();

    MessageCodec<RepliesRow, RepliesRecord> replies();

    MessageCodec<ExecutedRequestsRow, ExecutedRequestsRecord> executedRequests();

    MessageCodec<RelocationRow, TabletRelocationRecord> relocation();

    MessageCodec<CopyRow, CopyRecord> copy();

    MessageCodec<ResidenceRow, ResidenceRecord> residence();

    MessageCodec<RouteRow, DepartureRouteRecord> route();
}
