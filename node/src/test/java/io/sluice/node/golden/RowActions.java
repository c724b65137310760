package io.sluice.node.golden;

import io.sluice.node.machine.assembly.Machines;
import io.sluice.node.model.Limits;
import io.sluice.node.model.ResourceId;
import io.sluice.node.state.AllRows;
import io.sluice.node.state.Keys;
import io.sluice.node.state.Table;
import io.sluice.node.state.TableId;
import io.sluice.node.state.Tx;
import io.sluice.node.state.View;
import io.sluice.node.state.topic.BacklogRow;
import io.sluice.node.state.topic.TopicTables;
import java.util.ArrayList;
import java.util.List;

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
}
