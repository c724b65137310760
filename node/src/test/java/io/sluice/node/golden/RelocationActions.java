package io.sluice.node.golden;

import io.sluice.node.command.CatalogCommand;
import io.sluice.node.command.Command;
import io.sluice.node.command.OutboxMessage;
import io.sluice.node.command.TabletCommand;
import io.sluice.node.command.TabletReply;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.Format;
import io.sluice.node.model.Moment;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.RowChange;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.catalog.Relocation;
import io.sluice.node.state.Keys;
import io.sluice.node.state.Table;
import io.sluice.node.state.TableId;
import io.sluice.node.state.queue.QueueSettingsRow;
import io.sluice.node.state.queue.QueueStateRow;
import io.sluice.node.state.queue.QueueTables;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The lines of a script about relocations, and their replies. Other tablets are t7 unless a line says. */
final class RelocationActions {
    private final Function<String, ResourceId> queues;

    RelocationActions(Function<String, ResourceId> queues) {
        this.queues = queues;
    }

    Optional<Command> command(ScriptLine line) {
        TabletId other = new TabletId(line.number("tablet", 7));
        Optional<TabletId> named = Optional.of(other).filter(any -> line.has("tablet"));
        // The catalog takes numbers from its log time.
        long recorded = Stage.BEGIN_MILLIS + line.millis("begun").orElse(0L);
        return Optional.ofNullable(
                switch (line.verb()) {
                    case "relocate" -> new TabletCommand.Relocate(line.number("relocation", 1), queue(line), other);
                    case "stop-relocation" ->
                        new TabletCommand.StopRelocation(line.number("relocation", 1), queue(line));
                    case "accept-part" -> new TabletCommand.Accept(other, line.number("first", 1), List.of(part(line)));
                    case "begin-relocation" ->
                        new CatalogCommand.BeginRelocation(
                                new ResourceId(line.number("resource", 0)),
                                line.has("dedicated"),
                                named,
                                line.has("ask") ? OptionalLong.empty() : OptionalLong.of(0));
                    case "cancel-relocation" -> new CatalogCommand.CancelRelocation(recorded, line.text("reason"));
                    case "end-relocation" -> new CatalogCommand.EndRelocation(recorded, named, "");
                    default -> null;
                });
    }

    /** A part of an empty queue. */
    private OutboxMessage part(ScriptLine line) {
        var key = new Keys.OfResource(queue(line));
        var settings = new QueueSettingsRow(
                line.text("queue"), new TreeMap<>(), new TreeMap<>(), Stage.BEGIN_MILLIS, Stage.BEGIN_MILLIS);
        return new OutboxMessage.CopyPart(
                line.number("relocation", 1),
                queue(line),
                line.number("part", 0),
                new Moment(1, Stage.BEGIN_MILLIS + line.millis("sent").orElse(0L), Format.RELOCATIONS),
                line.has("last")
                        ? List.of(
                                put(QueueTables.SETTINGS, key, settings),
                                put(QueueTables.STATES, key, QueueStateRow.EMPTY))
                        : List.of(),
                line.has("last"));
    }

    private static <K extends Comparable<K>, V> RowChange put(Table<K, V> table, K key, V row) {
        return new RowChange(
                table.id().number(),
                RowChange.Kind.PUT,
                new Bytes(table.keys().encode(key)),
                new Bytes(table.rows().encode(row)));
    }

    private ResourceId queue(ScriptLine line) {
        return queues.apply(line.text("queue"));
    }

    static String shown(OutboxMessage.CopyPart part) {
        return part.changes().stream()
                .map(change -> change.kind() + " "
                        + Stream.of(TableId.values())
                                .filter(id -> id.number() == change.table())
                                .findAny()
                                .orElseThrow())
                .collect(Collectors.joining(", ", (part.last() ? "last part " : "part ") + part.number() + " {", "}"));
    }

    static String shown(TabletReply.RelocationStatus status) {
        return (status.running() ? "running" : "not running")
                + (status.present() ? ", has the queue" : ", lacks the queue")
                + (status.detail().isEmpty() ? "" : ": " + status.detail());
    }

    static String shown(Relocation one) {
        return "%s from %s to %s %s %s"
                .formatted(one.resource(), one.source(), one.target(), one.state(), one.reason())
                .strip();
    }
}
