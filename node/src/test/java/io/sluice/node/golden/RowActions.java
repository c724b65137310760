package io.sluice.node.golden;

import io.sluice.node.machine.assembly.Machines;
import io.sluice.node.machine.queue.ledger.QueueLedger;
import io.sluice.node.model.Limits;
import io.sluice.node.model.ResourceId;
import io.sluice.node.state.AllRows;
import io.sluice.node.state.Keys;
import io.sluice.node.state.Table;
import io.sluice.node.state.TableId;
import io.sluice.node.state.Tx;
import io.sluice.node.state.View;
import io.sluice.node.state.sendkey.KeysCount;
import io.sluice.node.state.tablet.OutboxChannelRow;
import io.sluice.node.state.tablet.TabletTables;
import io.sluice.node.state.topic.BacklogRow;
import io.sluice.node.state.topic.TopicTables;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** The verbs of scripts that reach past the rules to the rows. */
final class RowActions {
    private RowActions() {}

    /** {@code stored table=PIPES field=lastError} shows that field of each row; without a field, how many there are. */
    static String stored(ScriptLine line, View view) {
        TableId id = TableId.valueOf(line.text("table"));
        Table<?, ?> table =
                Machines.TABLES.stream().filter(one -> one.id() == id).findAny().orElseThrow();
        List<Object> rows = new ArrayList<>();
        AllRows.visit(view, List.of(table), (_, _, row) -> rows.add(table.rows().decode(row)));
        return line.find("field")
                .map(name ->
                        name + " " + rows.stream().map(row -> field(row, name)).toList())
                .orElse(id + " " + rows.size());
    }

    private static Object field(Object row, String name) {
        try {
            return row.getClass().getMethod(name).invoke(row);
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException(row.getClass() + " has no field " + name, e);
        }
    }

    /** Sets a subscription's bytes of {@code waiting} or {@code failed} deliveries to their former limit. */
    static void fillBacklog(ScriptLine line, ResourceId topic, Tx tx) {
        BacklogRow full = line.has("failed")
                ? BacklogRow.EMPTY.counted(0, 1, Limits.FAILED_BYTES_MAX)
                : BacklogRow.EMPTY.counted(1, 0, Limits.OUTBOUND_BYTES_MAX);
        tx.put(TopicTables.BACKLOGS, new Keys.InResource(topic, line.number("id", 0)), full);
    }

    /** Sets the count of a queue's idempotency keys, or of an outbox channel, to its limit. */
    static void fill(ScriptLine line, Function<String, ResourceId> queues, Tx tx) {
        if (line.has("to")) {
            tx.put(
                    TabletTables.OUTBOX_CHANNELS,
                    new Keys.OfNumber(line.number("to", 0)),
                    new OutboxChannelRow(1, 1 + Limits.OUTBOX_CHANNEL_MAX - line.number("room", 0)));
        } else {
            QueueLedger ledger =
                    QueueLedger.of(tx, queues.apply(line.text("queue"))).orElseThrow();
            ledger.setKeys(new KeysCount(1, Limits.KEYS_MAX, Stage.BEGIN_MILLIS + Limits.KEY_WINDOW_MILLIS_MAX));
            ledger.store(tx);
        }
    }
}
