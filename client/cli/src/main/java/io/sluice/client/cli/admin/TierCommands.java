package io.sluice.client.cli.admin;

import io.sluice.api.v1.CheckTierRequest;
import io.sluice.api.v1.DeleteTierHoldRequest;
import io.sluice.api.v1.DescribeTierResponse;
import io.sluice.api.v1.DetachTierRequest;
import io.sluice.api.v1.TierHold;
import io.sluice.api.v1.TierProgress;
import io.sluice.api.v1.TierServiceGrpc;
import io.sluice.client.ServiceClient;
import io.sluice.client.SluiceClient;
import io.sluice.client.backup.TierMove;
import io.sluice.client.cli.support.Cluster;
import io.sluice.client.cli.support.ExitCode;
import io.sluice.client.cli.support.Fields;
import io.sluice.client.cli.support.Output;
import io.sluice.objects.ObjectStore;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The verbs of tiered storage. */
@Command(
        name = "tier",
        mixinStandardHelpOptions = true,
        description = "Shows, checks and moves the store of tiered records.",
        subcommands = {
            TierCommands.Status.class,
            TierCommands.Check.class,
            TierCommands.Move.class,
            TierCommands.Detach.class,
            TierCommands.Accept.class,
            TierCommands.Holds.class,
            TierCommands.Release.class
        })
public final class TierCommands {
    private static final Duration CALL = Duration.ofSeconds(45);

    private TierCommands() {}

    /** Empty for a cluster without a tier. */
    static String summary(DescribeTierResponse tier) {
        return Stream.of(
                        Stream.of("Tier: " + tier.getLocation())
                                .filter(line -> !tier.getLocation().isEmpty()),
                        tier.getNoticesList().stream().map(notice -> "  note: " + notice),
                        tier.getProblemsList().stream().map(problem -> "  problem on " + problem))
                .flatMap(lines -> lines)
                .collect(Collectors.joining("\n"));
    }

    static Map<String, Object> object(DescribeTierResponse tier) {
        return Fields.of(
                "location", tier.getLocation(), "problems", tier.getProblemsList(), "notices", tier.getNoticesList());
    }

    /** @param step has a node work for a few seconds, from a token on */
    private static int work(Cluster cluster, String verb, BiFunction<ServiceClient, String, TierProgress> step) {
        return cluster.call(CALL, (client, out) -> {
            long objects = 0;
            long bytes = 0;
            long bad = 0;
            String token = "";
            do {
                TierProgress progress = step.apply(client.services(), token);
                objects += progress.getObjects();
                bytes += progress.getBytes();
                bad += progress.getProblemsCount();
                progress.getProblemsList().forEach(cluster.err()::println);
                cluster.err().println((bytes >> 20) + " MiB " + verb);
                token = progress.getNextToken();
            } while (!token.isEmpty());
            return print(out, verb, objects, bad);
        });
    }

    private static int print(Output out, String verb, long objects, long bad) {
        out.print(
                () -> Fields.of("objects", objects, "bad_objects", bad),
                () -> verb + " " + (objects - bad) + " objects"
                        + (bad == 0 ? "" : "; " + bad + " more are missing or damaged"));
        return bad == 0 ? ExitCode.OK : ExitCode.CONDITION;
    }

    @Command(
            name = "status",
            mixinStandardHelpOptions = true,
            description = "Shows where the tier is. Exits with 4 if a node has a problem with it.")
    static final class Status implements Callable<Integer> {
        @Mixin
        private Cluster cluster;

        @Override
        public Integer call() {
            return cluster.call((client, out) -> {
                DescribeTierResponse tier = client.services().call(TierServiceGrpc.getDescribeTierMethod());
                out.print(
                        () -> object(tier), () -> summary(tier).isEmpty() ? "tier.location is not set" : summary(tier));
                return tier.getProblemsList().isEmpty() ? ExitCode.OK : ExitCode.CONDITION;
            });
        }
    }

    @Command(
            name = "check",
            mixinStandardHelpOptions = true,
            description = "Reads every object. Exits with 4 if one is missing or damaged.")
    static final class Check implements Callable<Integer> {
        @Mixin
        private Cluster cluster;

        @Override
        public Integer call() {
            return work(cluster, "checked", (services, token) -> {
                var request = CheckTierRequest.newBuilder().setNextToken(token).build();
                return services.call(TierServiceGrpc.getCheckTierMethod(), request)
                        .getProgress();
            });
        }
    }

    @Command(
            name = "detach",
            mixinStandardHelpOptions = true,
            description = "Makes a restored cluster independent: copies the objects that it shares with its original.")
    static final class Detach implements Callable<Integer> {
        @Mixin
        private Cluster cluster;

        @Override
        public Integer call() {
            return work(cluster, "copied", (services, token) -> {
                var request = DetachTierRequest.newBuilder().setNextToken(token).build();
                return services.call(TierServiceGrpc.getDetachTierMethod(), request)
                        .getProgress();
            });
        }
    }

    @Command(
            name = "move",
            mixinStandardHelpOptions = true,
            description =
                    "Copies the tier to another store, and stops uploads until every node has that tier.location.")
    static final class Move implements Callable<Integer> {
        @Mixin
        private Cluster cluster;

        @Mixin
        private BackupCommands.Location target;

        @Option(
                names = "--from",
                paramLabel = "LOCATION",
                description = "Where this machine sees the tier (default: the nodes' tier.location).")
        private @Nullable String source;

        @Override
        public Integer call() throws Exception {
            return cluster.call(this::move);
        }

        private int move(SluiceClient client, Output out) throws IOException, InterruptedException {
            DescribeTierResponse tier = client.services().call(TierServiceGrpc.getDescribeTierMethod());
            if (tier.getLocation().isEmpty()) {
                throw new IOException("tier.location is not set");
            }
            try (ObjectStore from = ObjectStore.open(
                            Objects.requireNonNullElse(source, tier.getLocation()),
                            Optional.of(tier.getS3Endpoint())
                                    .filter(url -> !url.isEmpty())
                                    .map(URI::create));
                    ObjectStore to = ObjectStore.open(target.name(), target.endpoint())) {
                TierMove.Result result = new TierMove(from, to, cluster.err()::println)
                        .run(client, target.global().connection(), target.name());
                cluster.err()
                        .println("Uploads have stopped. Set tier.location on every node, and restart one at a time."
                                + " Keep the old store for earlier backups and restored clusters.");
                return print(out, "copied", result.objects(), result.bad());
            }
        }
    }

    @Command(
            name = "holds",
            mixinStandardHelpOptions = true,
            description = "Lists the locations of backups for which objects are kept.")
    static final class Holds implements Callable<Integer> {
        @Mixin
        private Cluster cluster;

        @Override
        public Integer call() {
            return cluster.run(CALL, (client, out) -> {
                List<Map<String, Object>> holds =
                        client.services().call(TierServiceGrpc.getListTierHoldsMethod()).getHoldsList().stream()
                                .map(Holds::fields)
                                .toList();
                out.print(
                        () -> Map.of("holds", holds),
                        () -> Output.table(
                                List.of("HOLD", "LOCATION", "CLUSTER", "FROM", "UNTIL"),
                                holds.stream()
                                        .map(hold -> hold.values().stream()
                                                .map(String::valueOf)
                                                .toList())
                                        .toList()));
            });
        }

        private static Map<String, Object> fields(TierHold hold) {
            Map<String, Object> fields = Fields.of(
                    "hold", hold.getName(), "location", hold.getLocation(), "cluster_id", hold.getClusterId());
            fields.put("from", Instant.ofEpochMilli(hold.getFromMillis()).toString());
            fields.put("until", Instant.ofEpochMilli(hold.getUntilMillis()).toString());
            return fields;
        }
    }

    @Command(
            name = "release",
            mixinStandardHelpOptions = true,
            description = "Stops keeping objects for the backups at one location. Run it after you have deleted those.")
    static final class Release implements Callable<Integer> {
        @Mixin
        private Cluster cluster;

        @Parameters(index = "0", paramLabel = "HOLD", description = "As 'sluice tier holds' lists it.")
        private String hold;

        @Override
        public Integer call() {
            return cluster.run(CALL, (client, out) -> {
                var request = DeleteTierHoldRequest.newBuilder().setName(hold).build();
                client.services().call(TierServiceGrpc.getDeleteTierHoldMethod(), request);
                out.print(() -> Map.of("released", hold), () -> "released " + hold);
            });
        }
    }

    @Command(
            name = "accept",
            mixinStandardHelpOptions = true,
            description =
                    "Lets the nodes upload to the store that they see now, even if it lacks objects. Cancels a move.")
    static final class Accept implements Callable<Integer> {
        @Mixin
        private Cluster cluster;

        @Override
        public Integer call() {
            return cluster.run(CALL, (client, out) -> {
                client.services().call(TierServiceGrpc.getAcceptTierMethod());
                out.print(
                        () -> Map.of("accepted", true),
                        () -> "accepted; 'sluice tier check' lists what the store lacks");
            });
        }
    }
}
