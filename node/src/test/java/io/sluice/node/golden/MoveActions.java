package io.sluice.node.golden;

import io.sluice.node.command.CatalogQuery;
import io.sluice.node.command.Command;
import io.sluice.node.command.OutboxMessage;
import io.sluice.node.command.Query;
import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.QueueCommand.Destination;
import io.sluice.node.command.QueueCommand.Redrive;
import io.sluice.node.command.QueueQuery;
import io.sluice.node.command.TabletCommand;
import io.sluice.node.command.TabletQuery;
import io.sluice.node.model.Creator;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.queue.MessageIdentity;
import io.sluice.node.model.queue.MessageOrigin;
import io.sluice.node.model.queue.MessageSnapshot;
import io.sluice.node.model.queue.RedriveId;
import io.sluice.node.model.queue.browse.BrowseCursor;
import io.sluice.node.model.queue.browse.BrowseFilter;
import io.sluice.node.model.queue.browse.Selection;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The lines of a script about dead letters and moves. A policy is written {@code dead:2}, for two
 * receives and then to the queue named dead; a queue of another tablet is written {@code dead@7}.
 */
final class MoveActions {
    /** Where queues live that do not say; scripts are about this tablet, so it does not matter. */
    private static final String TABLET = "7";

    private final Function<String, ResourceId> queues;

    MoveActions(Function<String, ResourceId> queues) {
        this.queues = queues;
    }

    Optional<Query> query(ScriptLine line) {
        return switch (line.verb()) {
            case "moves" -> Optional.of(new QueueQuery.ListMoves(queues.apply(line.text("queue"))));
            case "unfinished" -> Optional.of(new TabletQuery.Unfinished());
            case "outbox" ->
                Optional.of(new TabletQuery.Outbox(
                        new TabletId(line.number("to", 0)), line.number("max", 100), line.number("bytes", 1000)));
            case "sources" ->
                Optional.of(new CatalogQuery.ListSources(
                        new ResourceId(line.number("of", 0)), line.find("after").orElse(""), line.number("max", 1000)));
            default -> Optional.empty();
        };
    }

    Optional<Command> command(ScriptLine line) {
        return switch (line.verb()) {
            case "accept" ->
                Optional.of(new TabletCommand.Accept(
                        new TabletId(line.number("from", 7)), line.number("first", 1), messages(line)));
            case "settle" ->
                Optional.of(new TabletCommand.Settle(
                        new TabletId(line.number("to", 7)),
                        line.number("first", 1),
                        line.number("count", 1),
                        line.find("refused").stream()
                                .flatMap(text -> line.list("refused").stream())
                                .map(Long::valueOf)
                                .toList(),
                        line.find("heir").stream()
                                .map(text -> replacement(line, text))
                                .toList()));
            case "move-on" -> Optional.of(new QueueCommand.ContinueMove(queues.apply(line.text("queue"))));
            case "start-move" ->
                Optional.of(new QueueCommand.StartMove(
                        queues.apply(line.text("queue")),
                        line.find("destination").map(this::destination),
                        line.number("rate", 0),
                        selection(line)
                                .map(selection -> new BrowseFilter(
                                        List.of(),
                                        "",
                                        0,
                                        Long.MAX_VALUE,
                                        line.find("where").orElse(""),
                                        Optional.of(selection)))
                                .or(() -> Optional.of(BrowseFilter.ALL).filter(any -> line.has("by-expression"))),
                        line.find("by").map(user -> new Creator("000000000000", user, "", "", "", "")),
                        line.has("discard"),
                        until(line)));
            case "move-picked" ->
                Optional.of(new QueueCommand.MoveSelected(
                        queues.apply(line.text("queue")),
                        line.number("number", 1),
                        cursor(line, "from"),
                        line.list("sequences").stream()
                                .map(ScriptLine::sequence)
                                .toList(),
                        cursor(line, "next"),
                        line.has("more"),
                        line.number("scanned", 0)));
            case "cancel-move" ->
                Optional.of(new QueueCommand.CancelMove(queues.apply(line.text("queue")), line.number("number", 1)));
            default -> Optional.empty();
        };
    }

    /** The one who takes what was refused first, written as a destination. */
    private TabletCommand.Replacement replacement(ScriptLine line, String text) {
        Destination to = destination(text);
        return new TabletCommand.Replacement(
                Long.parseLong(line.list("refused").get(0)), to.queue(), to.tablet(), line.number("residence", 0));
    }

    static Optional<BrowseCursor> until(ScriptLine line) {
        return line.find("until").map(any -> cursor(line, "until"));
    }

    private static BrowseCursor cursor(ScriptLine line, String name) {
        List<Long> numbers = line.list(name).stream().map(Long::parseLong).toList();
        return new BrowseCursor(numbers.get(0), numbers.get(1), numbers.get(2));
    }

    /** Which dead letters a line means; whatever comes when it does not say. */
    Optional<Selection> selection(ScriptLine line) {
        boolean says = line.has("reason") || line.has("source") || line.has("ids") || line.has("brought-by");
        if (!says || line.verb().equals("accept")) {
            return line.verb().equals("graves") ? Optional.of(Selection.DEAD) : Optional.empty();
        }
        return Optional.of(new Selection(
                line.has("reason") ? line.list("reason") : List.of(),
                line.has("source") ? line.list("source") : List.of(),
                line.has("ids") ? line.list("ids").stream().map(this::id).toList() : List.of(),
                line.find("brought-by").map(this::id).map(id -> new RedriveId(id.queue(), id.sequence()))));
    }

    private MessageIdentity id(String text) {
        String[] parts = text.split("/");
        return new MessageIdentity(queues.apply(parts[0]), ScriptLine.sequence(parts[1]));
    }

    Optional<Redrive> redrive(ScriptLine line) {
        return line.find("RedrivePolicy").filter(text -> !text.isEmpty()).map(text -> {
            String[] parts = text.split(":");
            Destination to = destination(parts[0]);
            return new Redrive(to.queue(), to.tablet(), Integer.parseInt(parts[1]), to.name());
        });
    }

    private Destination destination(String text) {
        String[] parts = (text + "@" + TABLET).split("@");
        return new Destination(queues.apply(parts[0]), new TabletId(Integer.parseInt(parts[1])), parts[0]);
    }

    private List<OutboxMessage> messages(ScriptLine line) {
        if (line.has("source")) {
            return List.of(new OutboxMessage.Link(
                    new ResourceId(line.number("source", 0)), new ResourceId(line.number("target", 0))));
        }
        if (line.has("moving")) {
            return List.of(new OutboxMessage.Moving(new ResourceId(line.number("moving", 0)), !line.has("ended")));
        }
        List<OutboxMessage> messages = new ArrayList<>();
        String source = line.text("left");
        for (String body : line.list("body")) {
            long sequence = line.number("sequence", 1) + (long) messages.size();
            MessageSnapshot snapshot = new MessageSnapshot(
                    MessageOrigin.at(queues.apply(source), sequence),
                    Stage.BEGIN_MILLIS + line.millis("sent").orElse(0L),
                    line.number("leases", 1),
                    Stage.BEGIN_MILLIS,
                    Stage.BEGIN_MILLIS,
                    ScriptLine.bytes(body),
                    line.find("group").map(group -> new MessageSnapshot.Place(group, sequence)));
            messages.add(new OutboxMessage.Message(
                    queues.apply(source),
                    source,
                    queues.apply(line.text("to")),
                    line.text("to"),
                    line.number("move", 0),
                    snapshot));
        }
        return messages;
    }
}
