package io.sluice.node.command.codec;

import io.sluice.codegen.GenerateCodec;
import io.sluice.node.command.Entry;
import io.sluice.node.command.Query;
import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.QueueQuery;
import io.sluice.node.command.Reply;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.catalog.Membership;
import io.sluice.node.model.catalog.NodeAddress;
import io.sluice.node.model.item.ItemWrite;
import io.sluice.node.model.queue.GroupState;
import io.sluice.node.model.queue.WaitMode;
import io.sluice.node.model.queue.browse.BrowseCursor;
import io.sluice.node.model.queue.browse.BrowseFilter;
import io.sluice.node.model.queue.browse.SelectiveMove;
import io.sluice.record.v1.CommandRecord;
import io.sluice.record.v1.EntryRecord;
import io.sluice.record.v1.ItemRecord;
import io.sluice.record.v1.ItemWriteRecord;
import io.sluice.record.v1.ListGroupsQuery;
import io.sluice.record.v1.MembershipRecord;
import io.sluice.record.v1.NodeAddressRecord;
import io.sluice.record.v1.PickingRecord;
import io.sluice.record.v1.QueryRecord;
import io.sluice.record.v1.QueueReceiveRecord;
import io.sluice.record.v1.ReplyRecord;
import io.sluice.record.v1.StartMoveRecord;
import java.util.Optional;

/** The messages of the log and between nodes. A new command, query or reply needs nothing here. */
@GenerateCodec
interface CommandCodec extends QueueValueCodec, PipeCodec {
    MessageCodec<Entry, EntryRecord> entry();

    MessageCodec<Entry.Item, ItemRecord> item();

    MessageCodec<ItemWrite, ItemWriteRecord> itemWrite();

    MessageCodec<Query, QueryRecord> query();

    MessageCodec<Reply, ReplyRecord> reply();

    MessageCodec<Membership, MembershipRecord> membership();

    MessageCodec<NodeAddress, NodeAddressRecord> address();

    MessageCodec<SelectiveMove, PickingRecord> selectiveMove();

    default void writePurge(QueueCommand.Purge purge, CommandRecord.Builder record) {
        (purge.early() ? record.getQueuePurgeEarlyBuilder() : record.getQueuePurgeBuilder())
                .setResource(purge.queue().value());
    }

    default QueueCommand.Purge readPurge(CommandRecord record) {
        boolean early = record.hasQueuePurgeEarly();
        return new QueueCommand.Purge(
                new ResourceId((early ? record.getQueuePurgeEarly() : record.getQueuePurge()).getResource()), early);
    }

    default void writeWaitMode(QueueCommand.Receive receive, QueueReceiveRecord.Builder record) {
        record.setPatient(receive.waitMode() == WaitMode.LONG)
                .setAsTheQueue(receive.waitMode() == WaitMode.AS_THE_QUEUE);
    }

    default WaitMode readWaitMode(QueueReceiveRecord record) {
        if (record.getAsTheQueue()) {
            return WaitMode.AS_THE_QUEUE;
        }
        return record.getPatient() ? WaitMode.LONG : WaitMode.SHORT;
    }

    default void writePicks(QueueCommand.StartMove start, StartMoveRecord.Builder record) {
        start.picks()
                .ifPresent(filter ->
                        record.setPicking(selectiveMove().toRecord(SelectiveMove.begin(filter, BrowseCursor.END, 0))));
    }

    default Optional<BrowseFilter> readPicks(StartMoveRecord record) {
        return record.hasPicking() ? Optional.of(readFilter(record.getPicking())) : Optional.empty();
    }

    default void writeState(QueueQuery.ListGroups query, ListGroupsQuery.Builder record) {
        record.setState(query.state().map(GroupState::number).orElse(0));
    }

    default Optional<GroupState> readState(ListGroupsQuery record) {
        return record.getState() == 0 ? Optional.empty() : Optional.of(GroupState.of(record.getState()));
    }
}
