package io.sluice.node.machine.stream;

import io.sluice.node.command.ConsumerCommand;
import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.Limits;
import io.sluice.node.state.Keys;
import io.sluice.node.state.Tx;
import io.sluice.node.state.View;
import io.sluice.node.state.stream.StreamTables;
import java.nio.charset.StandardCharsets;
import java.util.SortedMap;
import java.util.TreeMap;

/** Stores the schemas that stand for the tables of Glue. */
final class SchemaRules {
    private SchemaRules() {}

    static SortedMap<String, String> all(View view, String account) {
        SortedMap<String, String> schemas = new TreeMap<>();
        view.scan(StreamTables.SCHEMAS, key(account, ""), key(account, "~"), (key, columns) -> {
            schemas.put(
                    key.value().substring(account.length() + 1), new String(columns.array(), StandardCharsets.UTF_8));
            return true;
        });
        return schemas;
    }

    static Reply put(ConsumerCommand.PutSchema command, Tx tx) {
        Keys.Text key = key(command.account(), command.name());
        boolean exists = tx.get(StreamTables.SCHEMAS, key).isPresent();
        if (command.columns().isEmpty()) {
            if (exists) {
                tx.delete(StreamTables.SCHEMAS, key);
            }
        } else if (exists || all(tx, command.account()).size() < Limits.SCHEMAS_MAX) {
            tx.put(StreamTables.SCHEMAS, key, new Bytes(command.columns().getBytes(StandardCharsets.UTF_8)));
        } else {
            return new Reply.Rejected(
                    RejectionCode.LIMIT_REACHED, "An account can have at most " + Limits.SCHEMAS_MAX + " schemas.");
        }
        return Reply.Done.DONE;
    }

    private static Keys.Text key(String account, String name) {
        return new Keys.Text(account + "/" + name);
    }
}
