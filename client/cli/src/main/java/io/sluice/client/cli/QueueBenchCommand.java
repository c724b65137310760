package io.sluice.client.cli;

import io.sluice.client.bench.load.KillCommands;
import io.sluice.client.bench.queue.Bench;
import io.sluice.client.bench.queue.BenchOptions;
import io.sluice.client.bench.queue.BenchResult;
import io.sluice.client.bench.queue.ForeignClient;
import io.sluice.client.bench.queue.ShareBench;
import io.sluice.client.bench.queue.ShareOptions;
import io.sluice.client.bench.queue.ShareResult;
import io.sluice.client.cli.support.ExitCode;
import io.sluice.client.cli.support.GlobalOptions;
import io.sluice.client.cli.support.Seconds;
import java.net.URI;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

@Command(
        name = "queue",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = {
            "Sends, receives and deletes messages. Latency counts from the time a message should have been sent.",
            "With --verify, exits with 4 if a message was lost, corrupted or received after its deletion, or if a"
                    + " send or delete failed; with --fifo, also if a group was out of order or a repeated send"
                    + " created a message.",
            "With --kill-leader, exits with 1 if the leader was not killed or did not come back."
        })
final class QueueBenchCommand implements Callable<Integer> {
    private static final int FLOOD_RATE = 2000;

    @Spec
    private CommandSpec spec;

    @Option(names = "--senders", defaultValue = "4", description = "Number of senders (default: 4).")
    private int senders;

    @Option(names = "--receivers", defaultValue = "4", description = "Number of receivers (default: 4).")
    private int receivers;

    @Option(
            names = "--inflight",
            defaultValue = "1024",
            description = "Messages sent but not yet acknowledged, over all senders (default: 1024).")
    private int inflight;

    @Option(
            names = "--size",
            defaultValue = "1024",
            description = "Size of a message body in bytes, at least 44 (default: 1024).")
    private int sizeBytes;

    @Option(
            names = "--rate",
            defaultValue = "0",
            description = "Messages per second; 0 sends as fast as messages are acknowledged (default: 0).")
    private int rate;

    @Option(
            names = "--secs",
            defaultValue = "20",
            description = "Seconds to measure (default: 20).",
            converter = Seconds.class)
    private int seconds;

    @Option(
            names = "--warmup",
            defaultValue = "3",
            description = "Seconds of load before the measurement (default: 3).",
            converter = Seconds.class)
    private int warmup;

    @Option(names = "--verify", description = "Accounts for every message, and drains the queue at the end.")
    private boolean verify;

    @Option(names = "--single", description = "Sends and deletes single messages instead of batches of 10.")
    private boolean single;

    @Option(names = "--consume", description = "Receives by streams instead of long polls.")
    private boolean consume;

    @Option(names = "--backlog", defaultValue = "0", description = "Messages put into the queue first (default: 0).")
    private long backlog;

    @Option(
            names = "--ahead",
            defaultValue = "2000",
            description = "Without --rate, how many messages may wait beyond the backlog; 0: no limit (default: 2000).")
    private int ahead;

    @Option(names = "--queue", defaultValue = "", description = "Queue to use (default: a new one).")
    private String queue;

    @Option(names = "--keep", description = "Does not delete the queue at the end.")
    private boolean keep;

    @Option(
            names = "--drain-secs",
            defaultValue = "45",
            description = "Stops draining after this long without progress (default: 45).",
            converter = Seconds.class)
    private int drainSeconds;

    @Option(names = "--kill-leader", description = "Kills the queue's leader halfway through.")
    private boolean killLeader;

    @Option(
            names = "--kill-command",
            defaultValue = "",
            description = "Shell command that kills a node, such as 'deploy/sluice kill {node}'.")
    private String killCommand;

    @Option(
            names = "--restart-command",
            defaultValue = "",
            description = "Shell command that restarts the node, run 5 s later.")
    private String restartCommand;

    @Option(names = "--fifo", description = "Uses a FIFO queue; --verify then also checks order and deduplication.")
    private boolean fifo;

    @Option(
            names = "--groups",
            defaultValue = "100",
            description = "Number of message groups with --fifo (default: 100).")
    private int groups;

    @Option(
            names = "--aws",
            arity = "0..1",
            fallbackValue = "",
            paramLabel = "URL,...",
            description = "Uses the AWS SDK for Java and its batch manager, over HTTP, at these addresses"
                    + " (default: the endpoints, with each port plus 1).")
    private @Nullable String aws;

    @Option(
            names = "--beside",
            paramLabel = "URL",
            description = "With --aws: afterwards runs the same load on another SQS-compatible server, such as"
                    + " ElasticMQ; the report shows both.")
    private @Nullable String beside;

    @Option(
            names = "--noisy-tenant",
            description = {
                "Measures how long messages wait, without and with group IDs, while one tenant floods a queue"
                        + " (--rate, default here: 2000) and three others send 10 messages a second each.",
                "Each of the --receivers takes --work ms per message. Of the other options, only --secs, --warmup and"
                        + " --size apply."
            })
    private boolean noisyTenant;

    @Option(
            names = "--priority",
            description = "Like --noisy-tenant, for priorities: 0 and 4 flood a queue, 9 sends 30 messages a second.")
    private boolean byPriority;

    @Option(
            names = "--work",
            defaultValue = "10",
            description = "Milliseconds a receiver takes per message, with --noisy-tenant or --priority (default: 10).")
    private int workMillis;

    private Integer share() throws InterruptedException {
        int floodRate = rate == 0 ? FLOOD_RATE : rate;
        ShareOptions options = new ShareOptions(
                byPriority, seconds, warmup, receivers, workMillis, floodRate, Math.max(64, sizeBytes));
        GlobalOptions global = GlobalOptions.of(spec);
        ShareResult result = new ShareBench(global.connection(), options, global.err()::println).run();
        global.output().print(result::describe, () -> QueueBenchView.table(result));
        return ExitCode.OK;
    }

    @Override
    public Integer call() throws InterruptedException {
        GlobalOptions.of(spec).requireListener();
        if (noisyTenant || byPriority) {
            return share();
        }
        if (beside != null && (aws == null || killLeader)) {
            throw new IllegalArgumentException("--beside requires --aws and cannot be combined with --kill-leader");
        }
        BenchOptions options = options();
        GlobalOptions global = GlobalOptions.of(spec);
        Bench bench = new Bench(global.connection(), options, global.err()::println);
        BenchResult result = aws == null ? bench.run() : byAws(bench, nodes(aws));
        BenchResult other = beside == null ? null : byAws(bench, List.of(URI.create(beside)));
        global.output().print(() -> describe(result, other), () -> QueueBenchView.table(result, other));
        if (result.killTrouble().isPresent()) {
            global.err().println("sluice: " + result.killTrouble().get());
            return ExitCode.ERROR;
        }
        return verify && !result.sound() ? ExitCode.CONDITION : ExitCode.OK;
    }

    private BenchOptions options() {
        BenchOptions options = BenchOptions.of(
                        new BenchOptions.Load(senders, receivers, inflight, sizeBytes, rate),
                        new BenchOptions.Span(seconds, warmup, drainSeconds),
                        new BenchOptions.Queue(queue, keep, backlog, ahead, fifo ? Math.max(1, groups) : 0))
                .withSingle(single)
                .withConsume(consume)
                .withVerify(verify);
        return killLeader ? options.withDeath(new KillCommands(killCommand, restartCommand)) : options;
    }

    /** Adds the results of the other server under {@code beside}. They do not affect the exit code. */
    private static Map<String, Object> describe(BenchResult result, @Nullable BenchResult other) {
        Map<String, Object> all = new LinkedHashMap<>(result.describe());
        if (other != null) {
            all.put("beside", other.describe());
        }
        return all;
    }

    private static BenchResult byAws(Bench bench, List<URI> addresses) throws InterruptedException {
        ForeignClient.Maker maker = ServiceLoader.load(ForeignClient.Maker.class)
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "the AWS SDK is not on the class path; run 'deploy/sluice bench queue --aws', which adds it"));
        try (ForeignClient client = maker.open(addresses)) {
            return bench.run(client);
        }
    }

    private List<URI> nodes(String addresses) {
        Stream<String> texts = addresses.isEmpty()
                ? GlobalOptions.of(spec).endpoints().stream().map(QueueBenchCommand::httpAddress)
                : Arrays.stream(addresses.split(","));
        return texts.map(URI::create).toList();
    }

    /** Returns the node's HTTP address; by default the HTTP port is the gRPC port plus one. */
    private static String httpAddress(String endpoint) {
        int colon = endpoint.lastIndexOf(':');
        return "http://" + endpoint.substring(0, colon + 1) + (Integer.parseInt(endpoint.substring(colon + 1)) + 1);
    }
}
