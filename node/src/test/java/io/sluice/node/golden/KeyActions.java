package io.sluice.node.golden;

import io.sluice.node.command.CatalogCommand;
import io.sluice.node.command.CatalogQuery;
import io.sluice.node.command.Command;
import io.sluice.node.command.Query;
import io.sluice.node.model.catalog.AccessKey;
import java.util.Optional;

/** The lines of a script about access keys. */
final class KeyActions {
    private KeyActions() {}

    static Optional<Query> query(ScriptLine line) {
        return switch (line.verb()) {
            case "find-key" -> Optional.of(new CatalogQuery.FindKey(line.text("id")));
            case "list-keys" ->
                Optional.of(new CatalogQuery.ListKeys(line.find("after").orElse(""), line.number("max", 100)));
            default -> Optional.empty();
        };
    }

    static Command command(ScriptLine line) {
        return switch (line.verb()) {
            case "put-key" ->
                new CatalogCommand.PutKey(new AccessKey(
                        line.text("id"),
                        line.find("account").orElse("111111111111"),
                        line.find("name").orElse("shop"),
                        ScriptLine.bytes(line.find("secret").orElse("hidden")),
                        AccessKey.Sealing.CLEAR,
                        line.list("actions"),
                        line.list("resources"),
                        0,
                        0));
            case "drop-key" -> new CatalogCommand.DropKey(line.text("id"));
            case "note-uses" -> new CatalogCommand.NoteKeyUses(line.list("ids"));
            default -> throw new IllegalArgumentException("no such verb: " + line.verb());
        };
    }
}
