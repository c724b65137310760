package io.sluice.node.golden;

import io.sluice.node.command.CatalogCommand;
import io.sluice.node.command.CatalogQuery;
import io.sluice.node.command.Command;
import io.sluice.node.command.Query;
import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.QueueQuery;
import io.sluice.node.command.TabletCommand;
import io.sluice.node.model.Downtimes;
import io.sluice.node.model.Format;
import io.sluice.node.model.Limits;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.catalog.DedicatedTablet;
import io.sluice.node.model.catalog.Placement;
import io.sluice.node.model.queue.IdempotencyKey;
import io.sluice.node.model.queue.Outgoing;
import io.sluice.node.model.queue.VisibilityPurpose;
import io.sluice.node.model.queue.WaitMode;
import io.sluice.node.model.queue.browse.BrowseCursor;
import io.sluice.node.model.queue.browse.BrowseFilter;
import io.sluice.node.model.queue.browse.BrowsedState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;

/** Commands and queries of the lines of a script. */
final class Actions {
    private static final String ACCOUNT = "000000000000";

    private final Function<String, ResourceId> queues;
    private final MoveActions moves;
    private final ScheduleActions schedules;
    private final GroupActions groups;
    private final DeliveryActions delivery;

    Actions(Function<String, ResourceId> queues) {
        this.queues = queues;
        this.moves = new MoveActions(queues);
        this.schedules = new ScheduleActions(queues);
        this.groups = new GroupActions(queues);
        this.delivery = new DeliveryActions(queues);
    }

    /** Such as {@code down=10s-100h,101h-200h}. */
    private static Downtimes downtimes(ScriptLine line) {
        Downtimes all = Downtimes.NONE;
        for (String span : line.list("down")) {
            String[] ends = span.split("-", 2);
            all = all.and(
                    Stage.BEGIN_MILLIS + ScriptLine.duration(ends[0]),
                    Stage.BEGIN_MILLIS + ScriptLine.duration(ends[1]));
        }
        return all;
    }

    Optional<Query> query(ScriptLine line) {
        return switch (line.verb()) {
            case "describe" -> Optional.of(new QueueQuery.DescribeQueue(queue(line)));
            case "peek" -> Optional.of(new QueueQuery.Peek(queue(line)));
            case "locate" -> Optional.of(new CatalogQuery.Locate(name(line)));
            case "list" ->
                Optional.of(new CatalogQuery.ListNames(
                        ResourceKind.QUEUE,
                        line.find("account").orElse(ACCOUNT),
                        line.find("prefix").orElse(""),
                        line.find("after").orElse(""),
                        line.number("max", 1000)));
            case "tags" -> Optional.of(new QueueQuery.ListTags(queue(line)));
            case "browse" -> Optional.of(browse(line));
            case "graves" -> Optional.of(new QueueQuery.CountDeadLetters(browse(line)));
            case "cluster" -> Optional.of(new CatalogQuery.DescribeCluster());
            default ->
                moves.query(line)
                        .or(() -> schedules.query(line))
                        .or(() -> groups.query(line))
                        .or(() -> delivery.query(line))
                        .or(() -> new JournalActions(queues).query(line))
                        .or(() -> new LeaseActions(queues).query(line))
                        .or(() -> new ExpiryActions(queues).query(line))
                        .or(() -> QuotaActions.query(line))
                        .or(() -> KeyActions.query(line));
        };
    }

    private QueueQuery.Browse browse(ScriptLine line) {
        List<BrowsedState> states = line.has("state")
                ? line.list("state").stream().map(BrowsedState::valueOf).toList()
                : List.of();
        List<Long> from = line.has("from")
                ? line.list("from").stream().map(Long::parseLong).toList()
                : List.of(1L, 1L, 1L);
        return new QueueQuery.Browse(
                queue(line),
                new BrowseFilter(
                        states,
                        line.find("group").orElse(""),
                        line.millis("older").orElse(0L),
                        line.millis("newer").orElse(Long.MAX_VALUE),
                        line.find("where").orElse(""),
                        moves.selection(line)),
                new BrowseCursor(from.get(0), from.get(1), from.get(2)),
                line.has("newest") ? OptionalLong.of(line.number("newest", 0)) : OptionalLong.empty(),
                line.number("max", 100),
                line.number("bytes", 1000),
                line.number("scan", 1000),
                MoveActions.until(line));
    }

    Command command(ScriptLine line) {
        return switch (line.verb()) {
            case "create" ->
                new QueueCommand.Create(
                        queue(line), line.text("queue"), line.attributes(), line.tags(), moves.redrive(line));
            case "configure" -> new QueueCommand.Configure(queue(line), line.attributes(), moves.redrive(line));
            case "send" -> send(line);
            case "receive" -> receive(line);
            case "delete" -> new QueueCommand.Delete(queue(line), line.receipts(), line.has("strict"));
            case "hide" -> hide(line);
            case "purge" -> new QueueCommand.Purge(queue(line), line.has("early"));
            case "tag" -> new QueueCommand.Tag(queue(line), line.tags());
            case "untag" -> new QueueCommand.Untag(queue(line), line.list("keys"));
            case "policy" -> new QueueCommand.ReplacePolicy(queue(line), line.text("from"), line.text("to"));
            case "drop" -> new TabletCommand.DropResource(queue(line));
            case "raise" -> new TabletCommand.RaiseFormat(line.number("format", 0));
            case "restored" -> new TabletCommand.RaiseFormat(Format.NEWEST, downtimes(line));
            case "sweep" -> new TabletCommand.Sweep(queue(line));
            default ->
                moves.command(line)
                        .or(() -> schedules.command(line))
                        .or(() -> groups.command(line))
                        .or(() -> delivery.command(line))
                        .or(() -> new OutputActions(queues).command(line))
                        .or(() -> new JournalActions(queues).command(line))
                        .or(() -> new LeaseActions(queues).command(line))
                        .or(() -> new ExpiryActions(queues).command(line))
                        .or(() -> QuotaActions.command(line))
                        .or(() -> new RelocationActions(queues).command(line))
                        .orElseGet(() -> catalog(line));
        };
    }

    private static Command catalog(ScriptLine line) {
        return switch (line.verb()) {
            case "form" ->
                new CatalogCommand.Form(
                        line.find("id").orElse("cluster"),
                        line.find("secret").orElse("00ff"),
                        line.list("nodes").stream().map(NodeId::new).toList(),
                        line.number("tablets", 1));
            case "reserve" -> new CatalogCommand.Reserve(name(line), line.has("early"));
            case "activate" -> new CatalogCommand.Activate(resource(line));
            case "retire" -> new CatalogCommand.Retire(resource(line));
            case "forget" -> new CatalogCommand.Forget(resource(line));
            case "reserve-dedicated" ->
                new CatalogCommand.ReserveDedicated(name(line), true, line.number("tablets", 1));
            case "add-first-spare" ->
                new CatalogCommand.SetPlacement(
                        Placement.INITIAL.with(DedicatedTablet.spare(new TabletId(line.number("tablet", 0)))), 1);
            case "add-tablets" -> new CatalogCommand.AddTablets(line.number("count", 1));
            case "confirm" ->
                new CatalogCommand.ConfirmReplica(
                        new TabletId(line.number("tablet", 1)), new NodeId(line.text("node")));
            case "drain" ->
                new CatalogCommand.SetDraining(
                        new NodeId(line.text("node")),
                        line.find("on").orElse("true").equals("true"));
            case "reserve-move" -> new CatalogCommand.ReserveMove(resource(line));
            case "unblock" -> new CatalogCommand.Unblock();
            default -> KeyActions.command(line);
        };
    }

    private Command send(ScriptLine line) {
        OptionalLong delayMillis = line.millis("delay").map(OptionalLong::of).orElseGet(OptionalLong::empty);
        List<String> bodies = line.list("body");
        List<Outgoing> messages = new ArrayList<>();
        for (int i = 0; i < bodies.size(); i++) {
            String body = bodies.get(i);
            String group = each(line, "group", i);
            String id = each(line, "id", i);
            boolean byContent = !group.isEmpty() && id.isEmpty();
            messages.add(new Outgoing(
                    ScriptLine.bytes(body),
                    line.number("size", body.length()),
                    delayMillis,
                    group,
                    byContent ? "hash-of-" + body : id,
                    byContent,
                    ttl(line),
                    key(line, each(line, "key", i), body),
                    priority(line, i)));
        }
        return new QueueCommand.Send(queue(line), messages, line.has("stop-group"), false);
    }

    static OptionalLong ttl(ScriptLine line) {
        return line.millis("ttl").map(OptionalLong::of).orElseGet(OptionalLong::empty);
    }

    /** What is sent under a key is told by its body. */
    static Optional<IdempotencyKey> key(ScriptLine line, String key, String body) {
        OptionalLong windowMillis = line.millis("window").map(OptionalLong::of).orElseGet(OptionalLong::empty);
        return key.isEmpty()
                ? Optional.empty()
                : Optional.of(new IdempotencyKey(key, windowMillis, ScriptLine.bytes(body)));
    }

    private static int priority(ScriptLine line, int message) {
        String priority = each(line, "priority", message);
        return priority.isEmpty() ? Limits.PRIORITY_DEFAULT : Integer.parseInt(priority);
    }

    /** The value for one of several messages: the last given one is that of all others; a hyphen stands for none. */
    private static String each(ScriptLine line, String name, int message) {
        if (!line.has(name)) {
            return "";
        }
        List<String> values = line.list(name);
        String value = values.get(Math.min(message, values.size() - 1));
        return value.equals("-") ? "" : value;
    }

    private Command receive(ScriptLine line) {
        OptionalLong visibilityMillis =
                line.millis("visibility").map(OptionalLong::of).orElseGet(OptionalLong::empty);
        return new QueueCommand.Receive(
                queue(line),
                line.number("max", 10),
                visibilityMillis,
                patience(line),
                line.find("attempt").orElse(""),
                line.find("consumer").orElse(""));
    }

    private static WaitMode patience(ScriptLine line) {
        if (line.has("unsaid")) {
            return WaitMode.AS_THE_QUEUE;
        }
        return line.has("patient") ? WaitMode.LONG : WaitMode.SHORT;
    }

    private Command hide(ScriptLine line) {
        long millis = ScriptLine.duration(line.text("for"));
        return new QueueCommand.ChangeVisibility(
                queue(line),
                line.receipts().stream()
                        .map(receipt -> new QueueCommand.VisibilityChange(receipt, millis))
                        .toList(),
                line.has("strict"),
                line.find("reason").orElse(""),
                line.has("unseen"),
                VisibilityPurpose.valueOf(line.find("purpose").orElse("SET")));
    }

    private ResourceId queue(ScriptLine line) {
        return queues.apply(line.text("queue"));
    }

    private static ResourceName name(ScriptLine line) {
        return new ResourceName(
                ResourceKind.valueOf(line.find("kind").orElse("QUEUE")),
                line.find("account").orElse(ACCOUNT),
                line.text("name"));
    }

    private static ResourceId resource(ScriptLine line) {
        return new ResourceId(line.number("resource", 0));
    }
}
