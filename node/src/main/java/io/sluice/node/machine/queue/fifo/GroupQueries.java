package io.sluice.node.machine.queue.fifo;

import io.sluice.node.command.QueueQuery;
import io.sluice.node.command.QueueReply;
import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.machine.ReadContext;
import io.sluice.node.machine.queue.ledger.QueueLedger;
import io.sluice.node.machine.queue.standard.TenantQueries;
import io.sluice.node.model.Limits;
import io.sluice.node.model.queue.GroupEntry;
import io.sluice.node.model.queue.GroupState;
import io.sluice.node.model.queue.MessageOrigin;
import io.sluice.node.state.Keys;
import io.sluice.node.state.queue.FifoEntryRow;
import io.sluice.node.state.queue.FifoGroupRow;
import io.sluice.node.state.queue.FifoTables;
import io.sluice.node.state.queue.QueueTables;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Lists the message groups of a FIFO queue in their state at the time of the query, even if no command has processed
 * what is due.
 */
public final class GroupQueries {
    private final QueueQuery.ListGroups query;
    private final ReadContext context;

    private GroupQueries(QueueQuery.ListGroups query, ReadContext context) {
        this.query = query;
        this.context = context;
    }

    public static Reply list(QueueQuery.ListGroups query, ReadContext context) {
        Optional<QueueLedger> base = QueueLedger.of(context.view(), query.queue());
        if (base.isEmpty()) {
            return new Reply.Rejected(RejectionCode.RESOURCE_MISSING, "");
        }
        if (!base.get().settings().isFifo()) {
            return TenantQueries.list(query, context);
        }
        return new GroupQueries(query, context).page(FifoLedger.of(context.view(), base.get()));
    }

    private Reply page(FifoLedger ledger) {
        List<GroupEntry> page = new ArrayList<>();
        List<Map.Entry<Long, FifoGroupRow>> rows =
                query.state().filter(state -> state == GroupState.PARKED).isPresent() ? parked() : all();
        long next = 0;
        int looked = 0;
        for (Map.Entry<Long, FifoGroupRow> entry : rows) {
            looked++;
            Head head = head(entry.getValue());
            if (!isEmpty(entry.getValue())
                    && query.state().filter(state -> state != head.state()).isEmpty()) {
                page.add(group(entry.getValue(), head));
            }
            if (page.size() == query.groupsMax() || looked == Limits.GROUPS_LOOKED_AT_MAX) {
                next = looked < rows.size() || rows.size() == Limits.GROUPS_LOOKED_AT_MAX ? entry.getKey() : 0;
                break;
            }
        }
        return new QueueReply.Groups(ledger.policy, ledger.parked, page, next);
    }

    private List<Map.Entry<Long, FifoGroupRow>> all() {
        List<Map.Entry<Long, FifoGroupRow>> rows = new ArrayList<>();
        context.view().scan(FifoTables.GROUPS, key(query.after() + 1), key(-1L), (key, row) -> {
            rows.add(Map.entry(key.number(), row));
            return rows.size() < Limits.GROUPS_LOOKED_AT_MAX;
        });
        return rows;
    }

    /** A group without messages can have a row, to remember how far its rate is used up. */
    private static boolean isEmpty(FifoGroupRow row) {
        return row.returned() + row.fresh() + row.leased() + row.delayed() == 0;
    }

    private List<Map.Entry<Long, FifoGroupRow>> parked() {
        List<Map.Entry<Long, FifoGroupRow>> rows = new ArrayList<>();
        context.view().scan(FifoTables.PARKED, key(query.after() + 1), key(-1L), (key, empty) -> {
            rows.add(Map.entry(
                    key.number(), context.view().get(FifoTables.GROUPS, key).orElseThrow()));
            return rows.size() < Limits.GROUPS_LOOKED_AT_MAX;
        });
        return rows;
    }

    /** The first message of a group, and the state that the group has because of it. */
    private record Head(long sequence, Optional<FifoEntryRow> entry, boolean held, GroupState state) {}

    private Head head(FifoGroupRow row) {
        long received = Math.min(row.firstReturned(), row.firstLeased());
        long sequence = received == Long.MAX_VALUE || (row.fresh() > 0 && row.firstFresh() < received)
                ? row.firstFresh()
                : received;
        Optional<FifoEntryRow> entry = context.view().get(FifoTables.ENTRIES, key(sequence));
        boolean held =
                entry.filter(one -> one.dueMillis() > context.nowMillis()).isPresent();
        return new Head(sequence, entry, held, state(row, entry.isPresent(), held, context.nowMillis()));
    }

    private static GroupState state(FifoGroupRow row, boolean visible, boolean held, long nowMillis) {
        if (row.parkedMillis() != 0) {
            return GroupState.PARKED;
        }
        if (!visible) {
            return GroupState.DELAYED;
        }
        if (row.wakeMillis() > nowMillis) {
            return GroupState.LIMITED;
        }
        if (!held) {
            return GroupState.READY;
        }
        return row.returned() + row.fresh() > 0 ? GroupState.BLOCKED : GroupState.BUSY;
    }

    private GroupEntry group(FifoGroupRow row, Head head) {
        Optional<FifoEntryRow> entry = head.entry();
        return new GroupEntry(
                row.name(),
                head.state(),
                row.returned() + row.fresh(),
                row.leased(),
                row.delayed(),
                entry.map(one -> origin(head.sequence())),
                entry.map(FifoEntryRow::receives).orElse(0L),
                row.parkedMillis() != 0
                        ? row.parkedMillis()
                        : entry.map(FifoEntryRow::lastReceivedMillis).orElse(0L),
                head.held() ? entry.orElseThrow().dueMillis() : 0);
    }

    private MessageOrigin origin(long sequence) {
        return context.view()
                .get(QueueTables.MESSAGES, key(sequence))
                .flatMap(message -> message.origin())
                .orElseGet(() -> MessageOrigin.at(query.queue(), sequence));
    }

    private Keys.InResource key(long number) {
        return new Keys.InResource(query.queue(), number);
    }
}
