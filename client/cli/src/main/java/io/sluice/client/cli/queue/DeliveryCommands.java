package io.sluice.client.cli.queue;

import io.sluice.client.DeliveryInfo;
import io.sluice.client.DeliveryLimits;
import io.sluice.client.cli.support.Cluster;
import io.sluice.client.cli.support.Fields;
import io.sluice.client.cli.support.Output;
import io.sluice.client.cli.support.Seconds;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Commands that pause queues and limit their delivery rate. */
final class DeliveryCommands {
    private DeliveryCommands() {}

    private static void done(NamedQueue queue, String what, Output out) {
        out.print(() -> Fields.of("name", queue.name(), "delivery", what), () -> what);
    }

    @Command(
            name = "pause",
            mixinStandardHelpOptions = true,
            description = "Pauses a queue: receives return no messages until it is resumed; sends still work.")
    static final class Pause implements Callable<Integer> {
        @Mixin
        private Cluster cluster;

        @Mixin
        private NamedQueue queue;

        @Override
        public Integer call() {
            return cluster.run((client, out) -> {
                client.delivery().pause(queue.nameOrUrl());
                done(queue, "paused", out);
            });
        }
    }

    @Command(name = "resume", mixinStandardHelpOptions = true, description = "Resumes a paused queue.")
    static final class Resume implements Callable<Integer> {
        @Mixin
        private Cluster cluster;

        @Mixin
        private NamedQueue queue;

        @Override
        public Integer call() {
            return cluster.run((client, out) -> {
                client.delivery().resume(queue.nameOrUrl());
                done(queue, "resumed", out);
            });
        }
    }

    @Command(
            name = "limit",
            mixinStandardHelpOptions = true,
            description = "Limits the delivery of a queue. Replaces all its limits; without options, removes them.")
    static final class Limit implements Callable<Integer> {
        @Mixin
        private Cluster cluster;

        @Mixin
        private NamedQueue queue;

        @Option(
                names = "--rate",
                paramLabel = "N",
                defaultValue = "0",
                description = "Maximum number of messages in the period --per, evenly spread, 1 to 1000000.")
        private int rate;

        @Option(
                names = "--per",
                paramLabel = "SECONDS",
                defaultValue = "1",
                description = "Period of --rate, 1 to 86400 (default: ${DEFAULT-VALUE}).",
                converter = Seconds.class)
        private int perSeconds;

        @Option(
                names = "--in-flight",
                paramLabel = "N",
                defaultValue = "0",
                description = "Maximum number of messages in flight, 1 to 120000.")
        private int inFlight;

        @Option(
                names = "--group-rate",
                paramLabel = "N",
                defaultValue = "0",
                description =
                        "Maximum number of messages of each message group in the period --group-per, evenly spread,"
                                + " 1 to 1000000.")
        private int groupRate;

        @Option(
                names = "--group-per",
                paramLabel = "SECONDS",
                defaultValue = "1",
                description = "Period of --group-rate, 1 to 86400 (default: ${DEFAULT-VALUE}).",
                converter = Seconds.class)
        private int groupPerSeconds;

        @Option(
                names = "--group-in-flight",
                paramLabel = "N",
                defaultValue = "0",
                description = "Maximum number of messages in flight of each message group, 1 to 120000.")
        private int groupInFlight;

        @Override
        public Integer call() {
            return cluster.run((client, out) -> {
                DeliveryLimits limits = new DeliveryLimits(
                        rate,
                        Duration.ofSeconds(perSeconds),
                        inFlight,
                        groupRate,
                        Duration.ofSeconds(groupPerSeconds),
                        groupInFlight);
                client.delivery().limit(queue.nameOrUrl(), limits);
                done(queue, text(limits), out);
            });
        }
    }

    @Command(
            name = "delivery",
            mixinStandardHelpOptions = true,
            description = "Shows whether a queue is paused, its limits, and why messages are held back now.")
    static final class Show implements Callable<Integer> {
        @Mixin
        private Cluster cluster;

        @Mixin
        private NamedQueue queue;

        @Override
        public Integer call() {
            return cluster.run((client, out) -> {
                DeliveryInfo info = client.delivery().get(queue.nameOrUrl());
                out.print(() -> object(info), () -> text(info));
            });
        }

        private static Map<String, Object> object(DeliveryInfo info) {
            Map<String, Object> shown = new LinkedHashMap<>();
            shown.put("paused", info.paused());
            if (info.pausedSince() != null) {
                shown.put("paused_since", info.pausedSince().toString());
            }
            if (info.limits().messages() != 0) {
                shown.put("rate", info.limits().messages());
                shown.put("per_seconds", info.limits().per().toSeconds());
            }
            if (info.limits().inFlight() != 0) {
                shown.put("in_flight", info.limits().inFlight());
            }
            if (info.limits().groupMessages() != 0) {
                shown.put("group_rate", info.limits().groupMessages());
                shown.put("group_per_seconds", info.limits().groupPer().toSeconds());
            }
            if (info.limits().groupInFlight() != 0) {
                shown.put("group_in_flight", info.limits().groupInFlight());
            }
            shown.put("withheld", info.withheld());
            if (info.next() != null) {
                shown.put("next", info.next().toString());
            }
            return shown;
        }

        private static String text(DeliveryInfo info) {
            String paused = info.pausedSince() == null ? "not paused" : "paused since " + info.pausedSince();
            String next = info.next() == null ? "" : ", next message at " + info.next();
            String withheld = info.withheld().isEmpty() ? "" : "\nheld back by: " + info.withheld() + next;
            return paused + "\n" + DeliveryCommands.text(info.limits()) + withheld;
        }
    }

    private static String text(DeliveryLimits limits) {
        String queue = "limits: " + text(limits.messages(), limits.per(), limits.inFlight());
        boolean ofGroups = limits.groupMessages() != 0 || limits.groupInFlight() != 0;
        return ofGroups
                ? queue + "; per message group: "
                        + text(limits.groupMessages(), limits.groupPer(), limits.groupInFlight())
                : queue;
    }

    private static String text(int messages, Duration per, int inFlight) {
        String rate = messages == 0 ? "no rate limit" : messages + " messages per " + per.toSeconds() + " s";
        return rate + ", " + (inFlight == 0 ? "no in-flight limit" : inFlight + " in flight");
    }
}
