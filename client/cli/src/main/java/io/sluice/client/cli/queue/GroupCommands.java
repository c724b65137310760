package io.sluice.client.cli.queue;

import io.sluice.client.GroupInfo;
import io.sluice.client.GroupPage;
import io.sluice.client.cli.support.Cluster;
import io.sluice.client.cli.support.Output;
import io.sluice.client.cli.support.UsageErrors;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(
        name = "group",
        mixinStandardHelpOptions = true,
        description = "Lists, parks and resumes message groups, and handles messages that keep failing in FIFO queues.",
        subcommands = {
            GroupCommands.Listing.class,
            GroupCommands.Policy.class,
            GroupCommands.Skip.class,
            GroupCommands.Park.class,
            GroupCommands.Resume.class,
            GroupCommands.Release.class
        })
public final class GroupCommands implements Runnable {
    private static final int PAGE_MAX = 100;
    private static final int PAGES_MAX = 10_000;

    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        throw new UsageErrors.NoVerb(spec.commandLine(), "missing subcommand");
    }

    private static void done(String what, String group, Output out) {
        out.print(() -> Map.of(what, group), () -> what);
    }

    @Command(
            name = "list",
            mixinStandardHelpOptions = true,
            description = "Lists groups that have messages, and the queue's policy for messages that keep failing.")
    static final class Listing implements Callable<Integer> {
        @Mixin
        private Cluster cluster;

        @Mixin
        private NamedQueue queue;

        @Option(
                names = "--state",
                paramLabel = "STATE",
                defaultValue = "",
                description = "Only groups in this state: ready, busy, blocked, delayed, limited or parked.")
        private String state;

        @Option(
                names = "--max",
                defaultValue = "100",
                description = "Maximum number of groups (default: ${DEFAULT-VALUE}).")
        private int max;

        @Override
        public Integer call() {
            return cluster.run((client, out) -> {
                List<GroupInfo> groups = new ArrayList<>();
                GroupPage page = client.groups().list(queue.nameOrUrl(), state, PAGE_MAX, "");
                groups.addAll(page.groups());
                for (int i = 0;
                        i < PAGES_MAX
                                && groups.size() < max
                                && !page.nextToken().isEmpty();
                        i++) {
                    page = client.groups().list(queue.nameOrUrl(), state, PAGE_MAX, page.nextToken());
                    groups.addAll(page.groups());
                }
                print(page, groups.subList(0, Math.min(max, groups.size())), out);
            });
        }

        private static void print(GroupPage page, List<GroupInfo> groups, Output out) {
            out.print(
                    () -> {
                        Map<String, Object> shown = new LinkedHashMap<>();
                        shown.put("on_poison", page.onPoison());
                        shown.put("max_receives", page.maxReceives());
                        shown.put("parked_groups", page.parkedGroups());
                        shown.put("groups", groups.stream().map(Listing::shown).toList());
                        return shown;
                    },
                    () -> Output.table(
                                    List.of(
                                            "GROUP",
                                            "STATE",
                                            "VISIBLE",
                                            "IN-FLIGHT",
                                            "DELAYED",
                                            "FIRST MESSAGE",
                                            "RECEIVES",
                                            "SINCE",
                                            "BLOCKED UNTIL"),
                                    groups.stream().map(Listing::row).toList())
                            + "\npoison messages: " + page.onPoison()
                            + (page.maxReceives() == 0 ? "" : " after " + page.maxReceives() + " receives")
                            + ", parked groups: " + page.parkedGroups());
        }

        private static Map<String, Object> shown(GroupInfo group) {
            Map<String, Object> shown = new LinkedHashMap<>();
            shown.put("group", group.group());
            shown.put("state", group.state());
            shown.put("visible", group.visible());
            shown.put("in_flight", group.inFlight());
            shown.put("delayed", group.delayed());
            shown.put("head_message_id", group.headMessageId());
            shown.put("head_receives", group.headReceives());
            shown.put("since", time(group.since()));
            shown.put("blocked_until", time(group.blockedUntil()));
            return shown;
        }

        private static List<String> row(GroupInfo group) {
            return List.of(
                    group.group(),
                    group.state(),
                    Long.toString(group.visible()),
                    Long.toString(group.inFlight()),
                    Long.toString(group.delayed()),
                    group.headMessageId(),
                    Long.toString(group.headReceives()),
                    time(group.since()),
                    time(group.blockedUntil()));
        }

        private static String time(Instant instant) {
            return instant.equals(Instant.EPOCH) ? "" : instant.toString();
        }
    }

    @Command(
            name = "policy",
            mixinStandardHelpOptions = true,
            description = "Sets what happens to a message that keeps failing.")
    static final class Policy implements Callable<Integer> {
        /** What happens to a message that keeps failing. */
        enum Action {
            /** Receive it again and again, as in AWS. */
            BLOCK,
            /** Move it to the dead-letter queue. */
            SKIP,
            /** Park its message group. */
            PARK
        }

        @Mixin
        private Cluster cluster;

        @Parameters(index = "0", paramLabel = "QUEUE", description = "Name or URL of a FIFO queue.")
        private String queue;

        @Parameters(
                index = "1",
                paramLabel = "ACTION",
                description = "block: its group waits (as in AWS); skip: the message goes to the dead-letter queue;"
                        + " park: its group is parked until you resume it.")
        private Action action;

        @Option(
                names = "--after",
                paramLabel = "N",
                defaultValue = "3",
                description = "Number of receives after which the next one triggers the action, 1 to 1000"
                        + " (default: ${DEFAULT-VALUE}).")
        private int after;

        @Override
        public Integer call() {
            return cluster.run((client, out) -> {
                switch (action) {
                    case BLOCK -> client.groups().block(queue);
                    case SKIP -> client.groups().skipAfter(queue, after);
                    case PARK -> client.groups().parkAfter(queue, after);
                }
                out.print(() -> Map.of("on_poison", action.name().toLowerCase(Locale.ROOT)), () -> "set");
            });
        }
    }

    @Command(
            name = "skip",
            mixinStandardHelpOptions = true,
            description = "Moves the first message of a group to the dead-letter queue; prints the message ID.")
    static final class Skip implements Callable<Integer> {
        @Mixin
        private Cluster cluster;

        @Parameters(index = "0", paramLabel = "QUEUE", description = "Name or URL of a FIFO queue.")
        private String queue;

        @Parameters(index = "1", paramLabel = "GROUP", description = "ID of the group.")
        private String group;

        @Option(
                names = "--id",
                paramLabel = "MESSAGE",
                defaultValue = "",
                description = "ID of the message, from 'group list'; refused if another one is the first. Without it,"
                        + " the first message must have failed, or its group be parked; to be discarded, it must have"
                        + " failed and not be in flight.")
        private String message;

        @Option(names = "--discard", description = "Deletes the message instead.")
        private boolean discard;

        @Override
        public Integer call() {
            return cluster.run((client, out) -> {
                String id = discard
                        ? client.groups().discardHead(queue, group, message)
                        : client.groups().skipHead(queue, group, message);
                out.print(() -> Map.of("message_id", id), () -> id);
            });
        }
    }

    @Command(
            name = "park",
            mixinStandardHelpOptions = true,
            description = "Parks a group: its messages are not received until it is resumed.")
    static final class Park implements Callable<Integer> {
        @Mixin
        private Cluster cluster;

        @Mixin
        private NamedQueue queue;

        @Parameters(index = "1", paramLabel = "GROUP", description = "ID of the group.")
        private String group;

        @Override
        public Integer call() {
            return cluster.run((client, out) -> {
                client.groups().park(queue.nameOrUrl(), group);
                done("parked", group, out);
            });
        }
    }

    @Command(name = "resume", mixinStandardHelpOptions = true, description = "Resumes a parked group, in order.")
    static final class Resume implements Callable<Integer> {
        @Mixin
        private Cluster cluster;

        @Mixin
        private NamedQueue queue;

        @Parameters(index = "1", paramLabel = "GROUP", description = "ID of the group.")
        private String group;

        @Override
        public Integer call() {
            return cluster.run((client, out) -> {
                client.groups().resume(queue.nameOrUrl(), group);
                done("resumed", group, out);
            });
        }
    }

    @Command(
            name = "release",
            mixinStandardHelpOptions = true,
            description =
                    "Returns a message and the later ones of the same group and receive to the queue; prints how many.")
    static final class Release implements Callable<Integer> {
        @Mixin
        private Cluster cluster;

        @Parameters(index = "0", paramLabel = "QUEUE", description = "Name or URL of a FIFO queue.")
        private String queue;

        @Parameters(index = "1", paramLabel = "RECEIPT", description = "Receipt handle of the first message.")
        private String receipt;

        @Override
        public Integer call() {
            return cluster.run((client, out) -> {
                int released = client.groups().release(queue, receipt);
                out.print(() -> Map.of("released", released), () -> released + " released");
            });
        }
    }
}
