package io.sluice.client.cli.queue;

import com.google.common.base.Stopwatch;
import io.sluice.api.v1.DiscardMessagesRequest;
import io.sluice.api.v1.ListMessageMoveTasksResultEntry;
import io.sluice.api.v1.MoveMessagesRequest;
import io.sluice.api.v1.QueueServiceGrpc;
import io.sluice.client.SluiceException;
import io.sluice.client.cli.queue.ChosenMessages.Count;
import io.sluice.client.cli.support.Cluster;
import io.sluice.client.cli.support.CommandFailure;
import io.sluice.client.cli.support.ExitCode;
import io.sluice.client.cli.support.Fields;
import io.sluice.client.cli.support.Output;
import io.sluice.client.cli.support.Seconds;
import java.io.Console;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code sluice msg delete} and {@code move}, and the options and steps that they share. */
abstract class ChosenCommands implements Callable<Integer> {
    private static final String STEPS = "Counts them, asks, and waits for the end; Ctrl-C cancels."
            + " Judges them as they were when the count began, so it cannot select by state."
            + " Those in flight are retried until none could be taken for ten minutes; exits with 4 if any are left.";

    private static final Duration PROGRESS_EVERY = Duration.ofSeconds(2);

    @Mixin
    private Cluster cluster;

    @Mixin
    private NamedQueue queue;

    @Option(
            names = "--where",
            paramLabel = "EXPRESSION",
            required = true,
            description = "The CEL expression; true selects all. " + ChosenMessages.VARIABLES)
    private String expression;

    @Option(
            names = {"-y", "--yes"},
            description = "Does not ask; required without a terminal.")
    private boolean yes;

    @Option(names = "--dry-run", description = "Only counts the messages.")
    private boolean dryRun;

    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            description = "Cancels what is not done after this time (default: never).",
            converter = Seconds.class)
    private @Nullable Integer timeoutSeconds;

    @Command(
            name = "delete",
            mixinStandardHelpOptions = true,
            description = {"Deletes the messages that match an expression, for good.", STEPS})
    static final class Delete extends ChosenCommands {

        @Override
        public Integer call() throws InterruptedException {
            return run("deleted", "Delete them for good?", chosen -> {
                DiscardMessagesRequest request = DiscardMessagesRequest.newBuilder()
                        .setQueueUrl(chosen.queue())
                        .setSelection(chosen.selection())
                        .build();
                return chosen.services()
                        .call(QueueServiceGrpc.getDiscardMessagesMethod(), request)
                        .getTaskHandle();
            });
        }
    }

    @Command(
            name = "move",
            mixinStandardHelpOptions = true,
            description = {
                "Moves the messages that match an expression to another queue; prints a handle for 'dead undo'."
                        + " A delayed message is moved only after its delay.",
                STEPS
            })
    static final class Move extends ChosenCommands {

        @Option(
                names = "--to",
                paramLabel = "QUEUE",
                required = true,
                description = "Name or URL of the target queue, which has the same type.")
        private String to;

        @Option(names = "--rate", paramLabel = "N", description = "Messages per second, 1 to 500 (default: no limit).")
        private @Nullable Integer rate;

        @Override
        public Integer call() throws InterruptedException {
            return run("moved", "Move them to " + to + "?", chosen -> {
                MoveMessagesRequest.Builder request = MoveMessagesRequest.newBuilder()
                        .setQueueUrl(chosen.queue())
                        .setSelection(chosen.selection())
                        .setDestinationQueueUrl(to);
                Optional.ofNullable(rate).ifPresent(request::setMaxNumberOfMessagesPerSecond);
                return chosen.services()
                        .call(QueueServiceGrpc.getMoveMessagesMethod(), request.build())
                        .getTaskHandle();
            });
        }
    }

    /**
     * @param done what has happened to the messages afterwards
     * @param start starts the task, and returns its handle
     */
    final int run(String done, String question, Function<ChosenMessages, String> start) throws InterruptedException {
        if (expression.isBlank()) {
            throw new IllegalArgumentException("--where needs an expression; true selects all messages");
        }
        return cluster.call((client, out) -> {
            ChosenMessages chosen = ChosenMessages.now(client.services(), queue.nameOrUrl(), expression);
            Count count = chosen.count();
            chosen.warnOfOthers(count.failed(), cluster.err());
            Map<String, Object> result = Fields.of("matched", count.all(), "failed", count.failed(), done, 0L);
            String preview =
                    "selected in " + queue.name() + ": " + ChosenMessages.messages(count.all()) + count.states();
            if (dryRun || count.all() == 0) {
                result.put("left", count.all());
                out.print(() -> result, () -> preview);
                return ExitCode.OK;
            }
            cluster.err().println(preview);
            confirm(question, done);
            MoveTask task = new MoveTask(client.services(), start.apply(chosen));
            ListMessageMoveTasksResultEntry end = follow(task, count.all(), done);
            Remainder left = Remainder.of(chosen, count, end.getApproximateNumberOfMessagesMoved());
            report(end, left, done, result, out);
            warn(end, left);
            boolean whole = left.missing() == 0 || (left.all() == 0 && !hasFailed(end));
            return whole ? ExitCode.OK : ExitCode.CONDITION;
        });
    }

    @SuppressWarnings("SystemConsoleNull") // Java 25 returns null again without a terminal
    private void confirm(String question, String done) {
        if (yes) {
            return;
        }
        Console console = System.console();
        if (console == null || !console.isTerminal()) {
            throw new CommandFailure(
                    ExitCode.USAGE, "nothing was " + done + ": there is no terminal to ask; add --yes");
        }
        String answer = console.readLine("%s [y/N] ", question);
        if (answer == null || !answer.strip().matches("(?i)y|yes")) {
            throw new CommandFailure(ExitCode.ERROR, "nothing was " + done);
        }
    }

    /** The task runs in the cluster, so a signal must cancel it. */
    private ListMessageMoveTasksResultEntry follow(MoveTask task, long total, String done) throws InterruptedException {
        Thread stop = new Thread(() -> cancel(task, done), "sluice-cancel");
        Runtime.getRuntime().addShutdownHook(stop);
        try {
            return await(task, total, done);
        } catch (SluiceException e) {
            cluster.err()
                    .println("sluice: the task has started, and may still run; see 'sluice move list " + queue.name()
                            + "'");
            throw e;
        } finally {
            try {
                Runtime.getRuntime().removeShutdownHook(stop);
            } catch (IllegalStateException shuttingDown) {
                stop.join(); // It needs the client, which closes after this.
            }
        }
    }

    private void cancel(MoveTask task, String done) {
        try {
            task.cancel();
            cluster.err()
                    .println("sluice: stopped with about "
                            + ChosenMessages.messages(task.read().getApproximateNumberOfMessagesMoved()) + " " + done);
        } catch (SluiceException e) {
            cluster.err().println("sluice: the task may still run: " + e.getMessage());
        }
    }

    private ListMessageMoveTasksResultEntry await(MoveTask task, long total, String done) throws InterruptedException {
        Stopwatch running = Stopwatch.createStarted();
        Duration nextProgress = PROGRESS_EVERY;
        String shown = "";
        ListMessageMoveTasksResultEntry entry = task.read();
        while (MoveTask.isUnderWay(entry)) {
            if (timeoutSeconds != null && running.elapsed().toSeconds() >= timeoutSeconds) {
                task.cancel();
                return task.awaitEnd();
            }
            String progress = entry.getApproximateNumberOfMessagesMoved() + " of " + total + " " + done
                    + (entry.getFailureReason().isEmpty() ? "" : "; it waits: " + entry.getFailureReason());
            if (running.elapsed().compareTo(nextProgress) >= 0 && !progress.equals(shown)) {
                cluster.err().println(progress);
                shown = progress;
                nextProgress = running.elapsed().plus(PROGRESS_EVERY);
            }
            Thread.sleep(MoveTask.POLL);
            entry = task.read();
        }
        return entry;
    }

    /**
     * What a task has left of the selected messages.
     *
     * @param missing how many it has not taken; consumers may have deleted them
     * @param matching those that a second count finds
     * @param unjudged those whose failures before the first count are forgotten, because a message keeps only its last
     */
    private record Remainder(long missing, Count matching, long unjudged) {
        static Remainder of(ChosenMessages chosen, Count selected, long taken) {
            long missing = Math.max(0, selected.all() - taken);
            Count matching = missing == 0 ? new Count(0, 0, 0, 0) : chosen.count();
            return new Remainder(
                    missing, matching, Math.min(missing, Math.max(0, matching.failed() - selected.failed())));
        }

        long all() {
            return matching.all() + unjudged;
        }
    }

    private static void report(
            ListMessageMoveTasksResultEntry end, Remainder left, String done, Map<String, Object> result, Output out) {
        long taken = end.getApproximateNumberOfMessagesMoved();
        result.putAll(Fields.of(done, taken, "left", left.all(), "status", end.getStatus()));
        String undo = end.getDiscards() || taken == 0 ? "" : "\nto undo it: sluice dead undo " + end.getRedriveHandle();
        if (!end.getDiscards()) {
            result.put("redrive_handle", end.getRedriveHandle());
        }
        out.print(() -> result, () -> taken + " " + done + undo);
    }

    private void warn(ListMessageMoveTasksResultEntry end, Remainder left) {
        Count matching = left.matching();
        if (matching.all() > 0) {
            cluster.err()
                    .println("sluice: left in " + queue.name() + ": " + (hasFailed(end) ? "at least " : "")
                            + ChosenMessages.messages(matching.all()) + matching.states() + "; the task ended as "
                            + (end.getStatus() + " " + end.getFailureReason()).strip());
        }
        if (left.unjudged() > 0) {
            cluster.err()
                    .println("sluice: left in " + queue.name() + ": " + ChosenMessages.messages(left.unjudged())
                            + " that failed too often after the count to be matched again;"
                            + " pause the queue, and repeat this command");
        }
    }

    private static boolean hasFailed(ListMessageMoveTasksResultEntry end) {
        return end.getStatus().equals("FAILED");
    }
}
