package io.sluice.node.state.queue;

import io.sluice.node.state.EmptyRow;
import io.sluice.node.state.Keys;
import io.sluice.node.state.ProtobufRowCodec;
import io.sluice.node.state.Table;
import io.sluice.node.state.TableId;
import java.util.List;

/**
 * Tables of standard queues for messages with a tenant or a priority other than the default. Queues without such
 * messages have no rows here.
 */
public final class TenantTables {
    private static final QueueRowsCodec CODEC = new GeneratedQueueRowsCodec();

    public static final Table<Keys.OfResource, TenantStateRow> STATES = new Table<>(
            TableId.TENANT_STATES,
            Keys.OF_RESOURCE,
            ProtobufRowCodec.of(
                    CODEC.tenantState(),
                    row -> 192
                            + 40
                                    * (row.turnses().size()
                                            + row.loose().size()
                                            + row.passes().size())));

    public static final Table<Keys.TextIn, FifoNumberRow> NAMES = new Table<>(
            TableId.TENANT_NAMES,
            Keys.TEXT_IN,
            ProtobufRowCodec.of(
                    CODEC.fifoNumber(),
                    // The key may contain a name of 128 characters.
                    row -> 160));

    public static final Table<Keys.InResource, TenantRow> TENANTS = new Table<>(
            TableId.TENANTS,
            Keys.IN_RESOURCE,
            ProtobufRowCodec.of(
                    CODEC.tenant(),
                    row -> 160 + row.name().length() + 48 * row.backlogs().size()));

    /** Visible messages, by queue, {@link #backlog} and return number. */
    public static final Table<Keys.InLine, ReturnRow> TENANT_BACKLOGS =
            new Table<>(TableId.TENANT_BACKLOGS, Keys.IN_LINE, ProtobufRowCodec.of(CODEC.returned()));

    /** Tenants with deliverable messages, by queue, {@link #turns} and position. */
    public static final Table<Keys.InLine, FifoNumberRow> TENANT_TURNS = new Table<>(
            TableId.TENANT_TURNS,
            Keys.IN_LINE,
            ProtobufRowCodec.of(
                    CODEC.fifoNumber(),
                    // The key may contain a name of 128 characters.
                    row -> 160));

    /**
     * Message groups of FIFO queues and tenants of standard queues whose limits are checked again, by queue, time and
     * number.
     */
    public static final Table<Keys.Due, EmptyRow> WAKES = new Table<>(TableId.GROUP_WAKES, Keys.DUE, EmptyRow.CODEC);

    public static final Table<Keys.InResource, EmptyRow> PARKED =
            new Table<>(TableId.TENANTS_PARKED, Keys.IN_RESOURCE, EmptyRow.CODEC);

    public static final List<Table<?, ?>> ALL =
            List.of(STATES, NAMES, TENANTS, TENANT_BACKLOGS, TENANT_TURNS, WAKES, PARKED);

    private static final int PRIORITY_BITS = 4;
    private static final int LEVEL_BITS = 6;

    private TenantTables() {}

    /** Key component for the visible messages of one tenant, or of none, with one priority. */
    public static long backlog(Rank rank) {
        return (rank.tenant() << PRIORITY_BITS) | rank.priority();
    }

    /**
     * Scheduling class of a tenant for its messages of one priority, by its messages in flight: 0, 1, 2 to 3, 4 to 7,
     * and so on. Lower classes of a priority are served first.
     */
    public static int turns(int priority, long leased) {
        return (priority << LEVEL_BITS) | (Long.SIZE - Long.numberOfLeadingZeros(leased));
    }

    /** Priority of a scheduling class. */
    public static int priority(int turns) {
        return turns >>> LEVEL_BITS;
    }
}
