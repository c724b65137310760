package io.sluice.node.machine.assembly;

import io.sluice.node.machine.KindRules;
import io.sluice.node.machine.Machine;
import io.sluice.node.machine.PayloadFilter;
import io.sluice.node.machine.TabletMachine;
import io.sluice.node.machine.catalog.CatalogInbox;
import io.sluice.node.machine.catalog.CatalogMachine;
import io.sluice.node.machine.catalog.ExpiredQueues;
import io.sluice.node.machine.item.ItemMachine;
import io.sluice.node.machine.queue.QueueInbox;
import io.sluice.node.machine.queue.QueueMachine;
import io.sluice.node.machine.stream.GroupMachine;
import io.sluice.node.machine.stream.StreamMachine;
import io.sluice.node.machine.topic.TopicMachine;
import io.sluice.node.model.Format;
import io.sluice.node.state.Table;
import io.sluice.node.state.catalog.CatalogTables;
import io.sluice.node.state.item.ItemTables;
import io.sluice.node.state.journal.JournalTables;
import io.sluice.node.state.queue.FifoTables;
import io.sluice.node.state.queue.QueueTables;
import io.sluice.node.state.queue.ScheduleTables;
import io.sluice.node.state.queue.TenantTables;
import io.sluice.node.state.queue.TraceTables;
import io.sluice.node.state.sendkey.SendKeyTables;
import io.sluice.node.state.stream.StreamTables;
import io.sluice.node.state.tablet.RelocationTables;
import io.sluice.node.state.tablet.TabletTables;
import io.sluice.node.state.topic.TopicTables;
import java.util.List;
import java.util.stream.Stream;

/** Creates machines that have the rules of every kind, and lists all tables that they use. */
public final class Machines {
    /** Every table of a tablet. */
    public static final List<Table<?, ?>> TABLES = Stream.of(
                    TabletTables.ALL,
                    RelocationTables.ALL,
                    CatalogTables.ALL,
                    QueueTables.ALL,
                    FifoTables.ALL,
                    SendKeyTables.ALL,
                    TenantTables.ALL,
                    ScheduleTables.ALL,
                    TraceTables.ALL,
                    JournalTables.ALL,
                    TopicTables.ALL,
                    StreamTables.ALL,
                    ItemTables.ALL)
            .flatMap(List::stream)
            .toList();

    private Machines() {}

    /** Machine for tests: starts in the newest format and supports no payload filters. */
    public static Machine create() {
        return create(PayloadFilter.Maker.UNSEALED, Format.NEWEST);
    }

    /** Machine for one replica of one tablet; its queries filter payloads. */
    public static Machine create(PayloadFilter.Maker filters) {
        return create(filters, Format.FIRST);
    }

    /**
     * Machine that starts in a given format, so that tests need not raise it. All replicas must start in the same one.
     */
    public static Machine create(PayloadFilter.Maker filters, int firstFormat) {
        KindRules catalog = new CatalogMachine(new GroupMachine());
        return new TabletMachine(
                List.of(
                        new QueueMachine(filters),
                        new TopicMachine(),
                        new StreamMachine(),
                        new GroupMachine(),
                        new ItemMachine(),
                        catalog),
                List.of(new QueueInbox(), new CatalogInbox(), new ExpiredQueues(catalog)),
                firstFormat);
    }
}
