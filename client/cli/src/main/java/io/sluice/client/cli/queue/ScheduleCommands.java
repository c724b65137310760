package io.sluice.client.cli.queue;

import io.sluice.client.OutgoingMessage;
import io.sluice.client.ScheduleClient;
import io.sluice.client.ScheduleInfo;
import io.sluice.client.SchedulePage;
import io.sluice.client.ScheduleTime;
import io.sluice.client.Scheduled;
import io.sluice.client.ScheduledMessage;
import io.sluice.client.cli.support.AttributeText;
import io.sluice.client.cli.support.BodyText;
import io.sluice.client.cli.support.Cluster;
import io.sluice.client.cli.support.Fields;
import io.sluice.client.cli.support.Output;
import io.sluice.client.cli.support.UsageErrors;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(
        name = "schedule",
        mixinStandardHelpOptions = true,
        description = "Schedules messages to be sent later, once or repeatedly.",
        subcommands = {
            ScheduleCommands.Put.class,
            ScheduleCommands.Listing.class,
            ScheduleCommands.Show.class,
            ScheduleCommands.Move.class,
            ScheduleCommands.Cancel.class
        })
public final class ScheduleCommands implements Runnable {
    private static final int PAGE_MAX = 1000;

    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        throw new UsageErrors.NoVerb(spec.commandLine(), "missing subcommand");
    }

    private static Map<String, Object> shown(ScheduleInfo schedule) {
        Map<String, Object> shown = new LinkedHashMap<>();
        shown.put("schedule_id", schedule.id());
        shown.put("next", schedule.next().toString());
        shown.putAll(ScheduleWhen.shown(schedule.time()));
        shown.put("runs", schedule.runs());
        shown.put("created", schedule.created().toString());
        shown.put("message_bytes", schedule.messageBytes());
        shown.put("group", schedule.groupId());
        shown.put("creator", schedule.creator());
        shown.put("last_error", schedule.lastError());
        return shown;
    }

    /** Selects a schedule of a queue. */
    static final class Named {
        @Parameters(index = "0", paramLabel = "QUEUE", description = "Name or URL of the queue.")
        private String queue;

        @Parameters(index = "1", paramLabel = "ID", description = "ID of the schedule.")
        private String id;

        String queue() {
            return queue;
        }

        String id() {
            return id;
        }
    }

    @Command(
            name = "put",
            mixinStandardHelpOptions = true,
            description = "Schedules a message; prints the ID of the schedule and the time of its first run.")
    static final class Put implements Callable<Integer> {
        @Mixin
        private Cluster cluster;

        @Mixin
        private NamedQueue queue;

        @Parameters(index = "1", paramLabel = "BODY", description = "The message. " + BodyText.HELP)
        private String body;

        @Option(
                names = "--id",
                paramLabel = "ID",
                defaultValue = "",
                description = "ID of the schedule: 1 to 80 letters, digits, -, _ and . (default: generated).")
        private String id;

        @Mixin
        private SendTermsOptions terms;

        @Mixin
        private ScheduleWhen when;

        @Option(
                names = {"-a", "--attribute"},
                paramLabel = "NAME=TYPE:VALUE",
                description = "Message attribute, such as color=String:red; Binary values are in base64; repeatable.")
        private Map<String, String> attributes = new TreeMap<>();

        @Option(names = "--group", paramLabel = "ID", defaultValue = "", description = "The message group.")
        private String group;

        @Option(
                names = "--dedup-id",
                paramLabel = "ID",
                defaultValue = "",
                description = "The deduplication ID, for FIFO queues and schedules that send once.")
        private String deduplicationId;

        @Override
        public Integer call() throws IOException {
            OutgoingMessage message = message();
            ScheduleTime time = when.time(Instant.now());
            return cluster.run((client, out) -> {
                Scheduled made = client.queues().schedules().schedule(queue.nameOrUrl(), id, message, time);
                out.print(
                        () -> Fields.of(
                                "schedule_id", made.id(), "next", made.next().toString()),
                        () -> made.id() + " sends at " + made.next());
            });
        }

        private OutgoingMessage message() throws IOException {
            OutgoingMessage message = terms.apply(
                    OutgoingMessage.of(BodyText.message(body)).withGroup(group).withDeduplicationId(deduplicationId));
            for (Map.Entry<String, String> attribute : attributes.entrySet()) {
                message = message.withAttribute(attribute.getKey(), AttributeText.parse(attribute.getValue()));
            }
            return message;
        }
    }

    @Command(
            name = "list",
            mixinStandardHelpOptions = true,
            description = "Lists the schedules of a queue, ordered by their next run.")
    static final class Listing implements Callable<Integer> {
        @Mixin
        private Cluster cluster;

        @Mixin
        private NamedQueue queue;

        @Option(
                names = "--max",
                defaultValue = "20",
                description = "Maximum number of schedules (default: ${DEFAULT-VALUE}).")
        private int max;

        @Override
        public Integer call() {
            return cluster.run((client, out) -> {
                List<ScheduleInfo> found = new ArrayList<>();
                long total = read(client.queues().schedules(), found);
                out.print(
                        () -> Fields.of(
                                "total",
                                total,
                                "schedules",
                                found.stream().map(ScheduleCommands::shown).toList()),
                        () -> Output.table(
                                        List.of("ID", "NEXT", "RULE", "RUNS", "BYTES", "CREATOR", "LAST_ERROR"),
                                        found.stream().map(Listing::row).toList())
                                + "\n" + found.size() + " of " + total);
            });
        }

        private long read(ScheduleClient schedules, List<ScheduleInfo> found) {
            String token = "";
            while (true) {
                SchedulePage page = schedules.list(queue.nameOrUrl(), Math.min(max - found.size(), PAGE_MAX), token);
                found.addAll(page.schedules());
                token = page.nextToken();
                if (token.isEmpty() || found.size() >= max) {
                    return page.total();
                }
            }
        }

        private static List<String> row(ScheduleInfo schedule) {
            return List.of(
                    schedule.id(),
                    schedule.next().toString(),
                    ScheduleWhen.told(schedule.time()),
                    Long.toString(schedule.runs()),
                    Integer.toString(schedule.messageBytes()),
                    schedule.creator(),
                    schedule.lastError());
        }
    }

    @Command(name = "show", mixinStandardHelpOptions = true, description = "Shows a schedule and its message.")
    static final class Show implements Callable<Integer> {
        @Mixin
        private Cluster cluster;

        @Mixin
        private Named schedule;

        @Override
        public Integer call() {
            return cluster.run((client, out) -> {
                ScheduledMessage found = client.queues().schedules().get(schedule.queue(), schedule.id());
                Map<String, Object> shown = shown(found.schedule());
                shown.put("body", found.body());
                out.print(
                        () -> shown,
                        () -> Output.table(
                                List.of("NAME", "VALUE"),
                                shown.entrySet().stream()
                                        .map(entry -> List.of(
                                                entry.getKey(), entry.getValue().toString()))
                                        .toList()));
            });
        }
    }

    @Command(
            name = "move",
            mixinStandardHelpOptions = true,
            description = {
                "Changes when a schedule sends. --at and --in move its next run; its rule continues from there.",
                "--cron and --every replace its rule."
            })
    static final class Move implements Callable<Integer> {
        @Mixin
        private Cluster cluster;

        @Mixin
        private Named schedule;

        @Mixin
        private ScheduleWhen when;

        @Override
        public Integer call() {
            ScheduleTime time = when.time(Instant.now());
            return cluster.run((client, out) -> {
                Instant next = client.queues().schedules().reschedule(schedule.queue(), schedule.id(), time);
                out.print(
                        () -> Fields.of("schedule_id", schedule.id(), "next", next.toString()),
                        () -> schedule.id() + " sends at " + next);
            });
        }
    }

    @Command(
            name = "cancel",
            mixinStandardHelpOptions = true,
            description = "Cancels a schedule; messages already sent stay in the queue.")
    static final class Cancel implements Callable<Integer> {
        @Mixin
        private Cluster cluster;

        @Mixin
        private Named schedule;

        @Override
        public Integer call() {
            return cluster.run((client, out) -> {
                client.queues().schedules().cancel(schedule.queue(), schedule.id());
                out.print(() -> Map.of("cancelled", schedule.id()), () -> "cancelled " + schedule.id());
            });
        }
    }
}
