package io.sluice.client.bench.queue;

import io.sluice.client.bench.load.Bodies;
import io.sluice.client.bench.load.KillCommands;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Settings of a queue benchmark. Each part checks its bounds when it is created; error messages use the names of the
 * command-line options.
 *
 * @param load message rate, size and concurrency
 * @param span durations
 * @param queue the queue to use
 * @param single whether to send and delete single messages instead of batches of 10
 * @param consume whether to receive on streams instead of by long polls
 * @param verify whether to account for every message, and to drain the queue at the end
 * @param death how to kill the queue's leader in the middle of the measured window; null to keep it running
 */
public record BenchOptions(
        Load load,
        Span span,
        Queue queue,
        boolean single,
        boolean consume,
        boolean verify,
        Optional<KillCommands> death) {
    static final int BATCH_MAX = 10;
    private static final int BATCH_BYTES_MAX = 1 << 20;

    public BenchOptions {
        if (death.isPresent() && death.get().killCommand().isBlank()) {
            throw new IllegalArgumentException(
                    "--kill-leader needs --kill-command, for example 'deploy/sluice kill {node}'");
        }
    }

    /**
     * Message rate, size and concurrency.
     *
     * @param senders number of senders, 1 to 100
     * @param receivers number of receivers, 0 to 100
     * @param inflight messages sent but not acknowledged, over all senders, 1 to 100,000
     * @param sizeBytes size of a body, {@link Bodies#BYTES_MIN} to 1 MiB
     * @param ratePerSecond messages per second over all senders, on a fixed schedule, up to 10,000,000; 0 to send the
     *     next message as soon as one is acknowledged
     */
    public record Load(int senders, int receivers, int inflight, int sizeBytes, int ratePerSecond) {
        public Load {
            within("senders", senders, 1, 100);
            within("receivers", receivers, 0, 100);
            within("inflight", inflight, 1, 100_000);
            within("size", sizeBytes, Bodies.BYTES_MIN, BATCH_BYTES_MAX);
            within("rate", ratePerSecond, 0, 10_000_000);
        }
    }

    /**
     * Durations.
     *
     * @param seconds length of the measured window, 1 to 86,400
     * @param warmupSeconds load before the window, 0 to 3,600
     * @param drainSeconds how long the drain continues without progress
     */
    public record Span(int seconds, int warmupSeconds, int drainSeconds) {
        public Span {
            within("secs", seconds, 1, 86_400);
            within("warmup", warmupSeconds, 0, 3600);
        }
    }

    /**
     * The queue to use.
     *
     * @param name empty to create a queue with a generated name
     * @param keep whether to keep the queue at the end
     * @param backlog number of messages to put into the queue first
     * @param ahead without a fixed rate, how many messages may wait in the queue beyond the backlog; 0 for no limit
     * @param groups number of message groups of a FIFO queue, 1 to 1,000,000; 0 for a standard queue
     */
    public record Queue(String name, boolean keep, long backlog, int ahead, int groups) {
        public Queue {
            within("ahead", ahead, 0, Integer.MAX_VALUE);
            within("groups", groups, 0, 1_000_000);
        }

        boolean fifo() {
            return groups > 0;
        }

        String nameOr(String own) {
            return name.isEmpty() ? own : name;
        }

        /** Whether the queue is deleted at the end. */
        boolean passing() {
            return name.isEmpty() && !keep;
        }
    }

    /** Creates options for long polls and batches, without verification and without killing the leader. */
    public static BenchOptions of(Load load, Span span, Queue queue) {
        return new BenchOptions(load, span, queue, false, false, false, Optional.empty());
    }

    /** Returns a copy that uses single messages, or batches. */
    public BenchOptions withSingle(boolean calls) {
        return new BenchOptions(load, span, queue, calls, consume, verify, death);
    }

    /** Returns a copy that receives on streams, or by long polls. */
    public BenchOptions withConsume(boolean streams) {
        return new BenchOptions(load, span, queue, single, streams, verify, death);
    }

    /** Returns a copy that accounts for every message, or for none. */
    public BenchOptions withVerify(boolean all) {
        return new BenchOptions(load, span, queue, single, consume, all, death);
    }

    /** Returns a copy that kills the queue's leader in the middle of the window; the kill command must not be blank. */
    public BenchOptions withDeath(KillCommands leader) {
        return new BenchOptions(load, span, queue, single, consume, verify, Optional.of(leader));
    }

    private static void within(String option, long value, long min, long max) {
        if (value < min || value > max) {
            throw new IllegalArgumentException("--" + option + " is " + min + " to " + max + ", not " + value);
        }
    }

    /** Number of messages in a call. */
    int batch() {
        return single ? 1 : Math.max(1, Math.min(BATCH_MAX, BATCH_BYTES_MAX / load.sizeBytes()));
    }

    /** Number of calls that each sender keeps in progress. */
    int sendSlots() {
        return Math.max(1, load.inflight() / load.senders() / batch());
    }

    /** Number of receives that each receiver keeps in progress. */
    int pollSlots() {
        return Math.max(1, load.inflight() / Math.max(1, load.receivers()) / (single ? 2 : BATCH_MAX));
    }

    Map<String, Object> describe() {
        Map<String, Object> run = new LinkedHashMap<>();
        run.put("senders", load.senders());
        run.put("receivers", load.receivers());
        run.put("inflight", load.inflight());
        run.put("size", load.sizeBytes());
        run.put("rate", load.ratePerSecond());
        run.put("secs", span.seconds());
        run.put("warmup", span.warmupSeconds());
        run.put("verify", verify);
        run.put("single", single);
        run.put("consume", consume);
        run.put("backlog", queue.backlog());
        run.put("ahead", queue.ahead());
        run.put("kill_leader", death.isPresent());
        run.put("groups", queue.groups());
        return run;
    }
}
