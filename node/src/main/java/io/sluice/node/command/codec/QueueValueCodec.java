package io.sluice.node.command.codec;

import io.sluice.node.command.QueueQuery;
import io.sluice.node.command.Reply;
import io.sluice.node.model.queue.MessageOrigin;
import io.sluice.node.model.queue.browse.BrowseCursor;
import io.sluice.node.model.queue.browse.BrowseFilter;
import io.sluice.node.model.queue.browse.SelectiveMove;
import io.sluice.node.model.queue.browse.SelectivePass;
import io.sluice.record.v1.BrowseQuery;
import io.sluice.record.v1.DoneRecord;
import io.sluice.record.v1.PairRecord;
import io.sluice.record.v1.PickPassRecord;
import io.sluice.record.v1.PickingRecord;
import java.util.List;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;

/** The values of queues whose released messages have another shape than their records. */
public interface QueueValueCodec extends ValueCodec {
    MessageCodec<QueueQuery.Browse, BrowseQuery> browse();

    default List<PairRecord> encodePairs(SortedMap<String, String> pairs) {
        return pairs.entrySet().stream()
                .map(entry -> PairRecord.newBuilder()
                        .setName(entry.getKey())
                        .setValue(entry.getValue())
                        .build())
                .toList();
    }

    default SortedMap<String, String> decodePairs(List<PairRecord> records) {
        SortedMap<String, String> pairs = new TreeMap<>();
        records.forEach(record -> pairs.put(record.getName(), record.getValue()));
        return pairs;
    }

    /** A selective move stores its filter as a whole query, which repeats the cursor. */
    default void writeFilter(SelectiveMove move, PickingRecord.Builder record) {
        record.setFilter(browse().toRecord(new QueueQuery.Browse(
                MessageOrigin.NO_QUEUE, move.filter(), move.cursor(), OptionalLong.empty(), 0, 0, 0)));
    }

    default BrowseFilter readFilter(PickingRecord record) {
        return browse().fromRecord(record.getFilter()).filter();
    }

    MessageCodec<SelectivePass, PickPassRecord> pass();

    default void writePass(SelectiveMove move, PickingRecord.Builder record) {
        record.setPass(pass().toRecord(move.pass()));
    }

    /** A record without a pass comes from an earlier release: it becomes a first pass to the end of the queue. */
    default SelectivePass readPass(PickingRecord record) {
        return record.hasPass() ? pass().fromRecord(record.getPass()) : SelectivePass.first(BrowseCursor.END, 0);
    }

    default DoneRecord encodeDone(Reply.Done done) {
        return DoneRecord.getDefaultInstance();
    }

    default Reply.Done decodeDone(DoneRecord record) {
        return Reply.Done.DONE;
    }
}
