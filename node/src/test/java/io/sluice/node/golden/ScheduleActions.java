package io.sluice.node.golden;

import io.sluice.node.command.Command;
import io.sluice.node.command.Query;
import io.sluice.node.command.QueueQuery;
import io.sluice.node.command.ScheduleCommand;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.queue.Outgoing;
import io.sluice.node.model.queue.Recurrence;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;

/**
 * The lines of a script about schedules. What recurs says {@code every=} or {@code cron=}; a run says
 * {@code next=1:60s:70s}: schedule number 1, due at 60 s, is due at 70 s after that, or at - never.
 */
final class ScheduleActions {
    private final Function<String, ResourceId> queues;

    ScheduleActions(Function<String, ResourceId> queues) {
        this.queues = queues;
    }

    Optional<Query> query(ScriptLine line) {
        return switch (line.verb()) {
            case "get-schedule" -> Optional.of(new QueueQuery.GetSchedule(queue(line), line.text("id")));
            case "list-schedules" -> {
                String[] after = line.find("after").orElse("0/0").split("/");
                long millis = after[0].equals("0") ? 0 : at(after[0]);
                yield Optional.of(new QueueQuery.ListSchedules(
                        queue(line), millis, Long.parseLong(after[1]), line.number("max", 1000)));
            }
            case "trace" ->
                Optional.of(new QueueQuery.Trace(
                        queue(line),
                        line.find("origin").map(queues).orElseGet(() -> queue(line)),
                        ScriptLine.sequence(line.text("sequence"))));
            case "due-schedules" -> Optional.of(new QueueQuery.DueSchedules(queue(line), 0, 0));
            default -> Optional.empty();
        };
    }

    Optional<Command> command(ScriptLine line) {
        return switch (line.verb()) {
            case "schedule" -> Optional.of(schedule(line));
            case "cancel-schedule" -> Optional.of(new ScheduleCommand.Cancel(queue(line), line.text("id")));
            case "reschedule" ->
                Optional.of(new ScheduleCommand.Reschedule(
                        queue(line), line.text("id"), at(line.text("at")), recurrence(line), Optional.empty()));
            case "run" ->
                Optional.of(new ScheduleCommand.Run(
                        queue(line),
                        at(line.text("as-of")),
                        line.has("next")
                                ? line.list("next").stream()
                                        .map(ScheduleActions::following)
                                        .toList()
                                : List.of(),
                        Optional.empty()));
            default -> Optional.empty();
        };
    }

    private Command schedule(ScriptLine line) {
        String body = line.text("body");
        Outgoing message = new Outgoing(
                ScriptLine.bytes(body),
                line.number("size", body.length()),
                OptionalLong.empty(),
                line.find("group").orElse(""),
                line.find("deduplication").orElse(""),
                false,
                Actions.ttl(line),
                Actions.key(line, line.find("key").orElse(""), body));
        return new ScheduleCommand.Schedule(
                queue(line),
                line.text("id"),
                message,
                at(line.text("at")),
                recurrence(line),
                line.has("deduplicate-now"),
                Optional.empty());
    }

    private static Optional<Recurrence> recurrence(ScriptLine line) {
        if (!line.has("every") && !line.has("cron")) {
            return Optional.empty();
        }
        return Optional.of(new Recurrence(
                line.find("cron").orElse(""),
                line.find("zone").orElse(""),
                line.millis("every").orElse(0L),
                line.find("end").map(text -> OptionalLong.of(at(text))).orElseGet(OptionalLong::empty),
                line.has("runs") ? OptionalLong.of(line.number("runs", 1)) : OptionalLong.empty(),
                line.has("skip") ? Recurrence.Missed.SKIP : Recurrence.Missed.RUN_ONCE));
    }

    private static ScheduleCommand.Following following(String text) {
        String[] parts = text.split(":");
        return new ScheduleCommand.Following(
                Long.parseLong(parts[0]),
                at(parts[1]),
                parts[2].equals("-") ? OptionalLong.empty() : OptionalLong.of(at(parts[2])));
    }

    private static long at(String text) {
        return Stage.BEGIN_MILLIS + ScriptLine.duration(text);
    }

    private ResourceId queue(ScriptLine line) {
        return queues.apply(line.text("queue"));
    }
}
