package io.sluice.node.command.codec;

import io.sluice.node.command.RedriveId;
import io.sluice.node.command.Selection;
import io.sluice.node.model.ResourceId;
import io.sluice.record.v1.IdentityRecord;
import io.sluice.record.v1.RedriveIdRecord;
import io.sluice.record.v1.SelectionRecord;
import java.util.List;
import java.util.Optional;

/** Encodes which dead letters a browse or a redrive selects. */
final class SelectionCodec {
    private SelectionCodec() {}

    static SelectionRecord toRecord(Selection selection) {
        SelectionRecord.Builder record = SelectionRecord.newBuilder()
                .addAllReasons(selection.reasons())
                .addAllSources(selection.sources())
                .addAllIds(ids(selection.ids()));
        selection
                .broughtBy()
                .ifPresent(by -> record.setBroughtBy(RedriveIdRecord.newBuilder()
                        .setQueue(by.queue().value())
                        .setNumber(by.number())));
        return record.build();
    }

    static Selection fromRecord(SelectionRecord record) {
        return new Selection(
                record.getReasonsList(),
                record.getSourcesList(),
                idsOf(record.getIdsList()),
                record.hasBroughtBy()
                        ? Optional.of(new RedriveId(
                                new ResourceId(record.getBroughtBy().getQueue()),
                                record.getBroughtBy().getNumber()))
                        : Optional.empty());
    }

    static List<IdentityRecord> ids(List<Selection.Id> ids) {
        return ids.stream()
                .map(id -> IdentityRecord.newBuilder()
                        .setQueue(id.queue().value())
                        .setSequence(id.sequence())
                        .build())
                .toList();
    }

    static List<Selection.Id> idsOf(List<IdentityRecord> records) {
        return records.stream()
                .map(id -> new Selection.Id(new ResourceId(id.getQueue()), id.getSequence()))
                .toList();
    }
}
