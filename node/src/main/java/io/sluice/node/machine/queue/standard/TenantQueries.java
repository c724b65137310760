package io.sluice.node.machine.queue.standard;

import io.sluice.node.command.QueueQuery;
import io.sluice.node.command.QueueReply;
import io.sluice.node.command.Reply;
import io.sluice.node.machine.ReadContext;
import io.sluice.node.model.Limits;
import io.sluice.node.model.queue.GroupEntry;
import io.sluice.node.model.queue.GroupPolicy;
import io.sluice.node.model.queue.GroupState;
import io.sluice.node.state.Keys;
import io.sluice.node.state.queue.TenantRow;
import io.sluice.node.state.queue.TenantTables;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Lists the tenants of a standard queue, without changes that are due and not yet processed. */
public final class TenantQueries {
    private TenantQueries() {}

    public static Reply list(QueueQuery.ListGroups query, ReadContext context) {
        List<Map.Entry<Long, TenantRow>> rows = rows(query, context);
        List<GroupEntry> page = new ArrayList<>();
        long next = 0;
        int looked = 0;
        for (Map.Entry<Long, TenantRow> one : rows) {
            looked++;
            GroupEntry entry = entry(one.getValue());
            if (query.state().filter(state -> state != entry.state()).isEmpty()) {
                page.add(entry);
            }
            if (page.size() == query.groupsMax() || looked == Limits.GROUPS_LOOKED_AT_MAX) {
                next = looked < rows.size() || rows.size() == Limits.GROUPS_LOOKED_AT_MAX ? one.getKey() : 0;
                break;
            }
        }
        return new QueueReply.Groups(
                GroupPolicy.AWS, Tenants.row(context.view(), query.queue()).parked(), page, next);
    }

    private static List<Map.Entry<Long, TenantRow>> rows(QueueQuery.ListGroups query, ReadContext context) {
        List<Map.Entry<Long, TenantRow>> rows = new ArrayList<>();
        Keys.InResource from = new Keys.InResource(query.queue(), query.after() + 1);
        Keys.InResource to = new Keys.InResource(query.queue(), -1L);
        if (query.state().filter(state -> state == GroupState.PARKED).isPresent()) {
            context.view().scan(TenantTables.PARKED, from, to, (key, empty) -> {
                rows.add(Map.entry(
                        key.number(),
                        context.view().get(TenantTables.TENANTS, key).orElseThrow()));
                return rows.size() < Limits.GROUPS_LOOKED_AT_MAX;
            });
        } else {
            context.view().scan(TenantTables.TENANTS, from, to, (key, row) -> {
                rows.add(Map.entry(key.number(), row));
                return rows.size() < Limits.GROUPS_LOOKED_AT_MAX;
            });
        }
        return rows;
    }

    private static GroupEntry entry(TenantRow row) {
        long visible =
                row.backlogs().stream().mapToLong(TenantRow.Backlog::count).sum();
        return new GroupEntry(
                row.name(),
                state(row, visible),
                visible,
                row.leased(),
                row.delayed(),
                Optional.empty(),
                0,
                row.parkedMillis(),
                0);
    }

    private static GroupState state(TenantRow row, long visible) {
        if (row.parkedMillis() != 0) {
            return GroupState.PARKED;
        }
        if (visible > 0) {
            return row.throttled() > 0 ? GroupState.LIMITED : GroupState.READY;
        }
        return row.delayed() > 0 && row.leased() == 0 ? GroupState.DELAYED : GroupState.BUSY;
    }
}
