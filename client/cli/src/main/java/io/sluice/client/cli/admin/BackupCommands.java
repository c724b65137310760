package io.sluice.client.cli.admin;

import io.sluice.api.v1.BackupManifest;
import io.sluice.api.v1.BackupServiceGrpc;
import io.sluice.api.v1.DescribeRestoreResponse;
import io.sluice.client.backup.BackupJob;
import io.sluice.client.backup.BackupNeeds;
import io.sluice.client.backup.BackupReader;
import io.sluice.client.backup.Repository;
import io.sluice.client.backup.RestoreChoice;
import io.sluice.client.backup.RestorePart;
import io.sluice.client.cli.support.Cluster;
import io.sluice.client.cli.support.ExitCode;
import io.sluice.client.cli.support.Fields;
import io.sluice.client.cli.support.GlobalOptions;
import io.sluice.client.cli.support.Output;
import io.sluice.client.cli.support.Spans;
import io.sluice.objects.ObjectStore;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The verbs for backups. Listing, verifying and restoring need no cluster. */
@Command(
        name = "backup",
        mixinStandardHelpOptions = true,
        description = "Creates, lists, verifies and restores backups.",
        subcommands = {
            BackupCommands.Create.class,
            BackupCommands.ListBackups.class,
            BackupCommands.Verify.class,
            BackupCommands.Restore.class,
            BackupCommands.Resume.class
        })
public final class BackupCommands {
    private BackupCommands() {}

    /** Where the backups are. */
    static final class Location {
        @Spec(Spec.Target.MIXEE)
        private CommandSpec command;

        @Parameters(index = "0", paramLabel = "LOCATION", description = "A directory, or s3://BUCKET/PREFIX.")
        private String location;

        @Option(
                names = "--s3-endpoint",
                paramLabel = "URL",
                description = "An S3-compatible server (default: $AWS_ENDPOINT_URL_S3, or AWS).")
        private @Nullable URI endpoint;

        Repository open() {
            return Repository.open(location, endpoint());
        }

        String name() {
            return location;
        }

        String absolute() {
            return location.contains("://")
                    ? location
                    : Path.of(location).toAbsolutePath().toString();
        }

        Optional<URI> endpoint() {
            if (endpoint != null
                    && (endpoint.getHost() == null
                            || !String.valueOf(endpoint.getScheme()).matches("https?"))) {
                throw new IllegalArgumentException("--s3-endpoint must be an http or https URL");
            }
            return Optional.ofNullable(endpoint);
        }

        GlobalOptions global() {
            return GlobalOptions.of(command);
        }
    }

    @Command(
            name = "create",
            mixinStandardHelpOptions = true,
            description = "Backs up a running cluster; stores only what the last backup does not have. Exits with 4"
                    + " if the backup is incomplete, or cannot hold its objects in the tier.")
    static final class Create implements Callable<Integer> {
        @Mixin
        private Cluster cluster;

        @Mixin
        private Location location;

        @Option(names = "--full", description = "Stores everything again.")
        private boolean full;

        @Option(
                names = "--keep",
                paramLabel = "N",
                description = "Deletes all but the newest N backups of this cluster afterwards.")
        private @Nullable Integer keep;

        @Option(
                names = "--follow",
                description = "Keeps running and copies the log, so that any moment can be restored.")
        private boolean follow;

        @Option(
                names = "--log-interval",
                paramLabel = "SPAN",
                defaultValue = "10s",
                description = "With --follow: pause between copies of the log, 1s to 4m (default: ${DEFAULT-VALUE}).")
        private String logInterval;

        @Option(
                names = "--snapshot-interval",
                paramLabel = "SPAN",
                defaultValue = "24h",
                description = "With --follow: time between backups, 1s to 30d (default: ${DEFAULT-VALUE}).")
        private String snapshotInterval;

        @Override
        public Integer call() throws Exception {
            if (keep != null && keep < 1) {
                throw new IllegalArgumentException("--keep must be at least 1");
            }
            Duration pause = span("--log-interval", logInterval, "4m");
            BackupJob.Options options = new BackupJob.Options(
                    location.absolute(),
                    full,
                    keep == null ? 0 : keep,
                    follow ? Optional.of(pause) : Optional.empty(),
                    span("--snapshot-interval", snapshotInterval, "30d"));
            try (Repository repository = location.open()) {
                return cluster.call((client, out) -> {
                    BackupJob job = new BackupJob(
                            location.global().connection(),
                            repository,
                            options,
                            cluster.err()::println,
                            taken -> print(taken, out));
                    return job.run(client) ? ExitCode.OK : ExitCode.CONDITION;
                });
            }
        }

        private static void print(BackupJob.Taken taken, Output out) {
            Map<String, Object> fields =
                    Fields.of("backup", taken.id(), "bytes", taken.bytes(), "stored_bytes", taken.storedBytes());
            fields.put("incomplete_tablets", taken.incompleteTablets());
            out.print(
                    () -> fields,
                    () -> (taken.incompleteTablets().isEmpty() ? "created backup " : "created the incomplete backup ")
                            + taken.id() + ": " + size(taken.bytes()) + ", of which " + size(taken.storedBytes())
                            + " are new");
        }

        private static Duration span(String option, String given, String max) {
            Duration span = Spans.parse(given);
            if (span.isZero() || span.compareTo(Spans.parse(max)) > 0) {
                throw new IllegalArgumentException(option + " must be between 1s and " + max);
            }
            return span;
        }
    }

    @Command(
            name = "list",
            mixinStandardHelpOptions = true,
            description = "Shows the backups and the times that each can restore.")
    static final class ListBackups implements Callable<Integer> {
        @Mixin
        private Location location;

        @Override
        public Integer call() throws IOException {
            if (!location.location.contains("://") && !Files.isDirectory(Path.of(location.location))) {
                throw new IOException("there is no directory " + location.location);
            }
            List<Map<String, Object>> backups = new ArrayList<>();
            try (Repository repository = location.open()) {
                for (String id : repository.ids()) {
                    BackupManifest manifest = repository.manifest(id);
                    List<Instant> times = repository.times(id);
                    Map<String, Object> backup = new LinkedHashMap<>();
                    backup.put("backup", id);
                    backup.put("from", times.get(0).toString());
                    backup.put("to", times.get(times.size() - 1).toString());
                    backup.put("bytes", BackupReader.bytes(manifest));
                    backup.put("node_id", manifest.getNodeId());
                    backup.put("cluster_id", manifest.getClusterId());
                    backup.put("incomplete_tablets", repository.incompleteTablets(id, times.get(times.size() - 1)));
                    backup.put("keys", new BackupNeeds(repository, id, times.get(times.size() - 1)).keys());
                    backups.add(backup);
                }
            }
            location.global()
                    .output()
                    .print(
                            () -> Map.of("backups", backups),
                            () -> Output.table(
                                    List.of(
                                            "BACKUP",
                                            "FROM",
                                            "TO",
                                            "BYTES",
                                            "NODE",
                                            "CLUSTER",
                                            "INCOMPLETE TABLETS",
                                            "KEYS"),
                                    backups.stream()
                                            .map(backup -> backup.values().stream()
                                                    .map(String::valueOf)
                                                    .toList())
                                            .toList()));
            return ExitCode.OK;
        }
    }

    @Command(
            name = "verify",
            mixinStandardHelpOptions = true,
            description = "Reads a backup whole, and checks or names the keys and tiered objects that it needs.")
    static final class Verify implements Callable<Integer> {
        @Mixin
        private Location location;

        @Option(names = "--backup", paramLabel = "ID", description = "The backup (default: the newest).")
        private @Nullable String backup;

        @Option(
                names = "--key-file",
                paramLabel = "FILE",
                description = "Checks that this file has the backup's encryption keys.")
        private @Nullable Path keyFile;

        @Option(
                names = "--tier",
                paramLabel = "LOCATION",
                description = "Reads the backup's objects in this tier. --s3-endpoint applies to it too.")
        private @Nullable String tier;

        @Override
        public Integer call() throws IOException {
            try (Repository repository = location.open();
                    ObjectStore objects = tier == null ? null : ObjectStore.open(tier, location.endpoint())) {
                RestoreChoice newest = RestoreChoice.any(repository, Optional.ofNullable(backup), Optional.empty());
                Consumer<String> err = location.global().err()::println;
                BackupNeeds needs = new BackupNeeds(repository, newest.id(), newest.point())
                        .check(Optional.ofNullable(keyFile), Optional.ofNullable(objects), err);
                long bytes = new BackupReader(repository, newest.id(), err).verify();
                Map<String, Object> fields = Fields.of(
                        "backup", newest.id(), "bytes", bytes, "incomplete_tablets", newest.incompleteTablets());
                fields.put("missing", needs.missing());
                fields.put("unchecked", needs.unchecked());
                location.global()
                        .output()
                        .print(() -> fields, () -> verdict(newest, needs.missing(), needs.unchecked(), bytes));
                return newest.incompleteTablets().isEmpty() && needs.missing().isEmpty()
                        ? ExitCode.OK
                        : ExitCode.CONDITION;
            }
        }

        static String verdict(RestoreChoice point, List<String> missing, List<String> unchecked, long bytes) {
            String backup = "backup " + point.id();
            List<String> findings = new ArrayList<>();
            if (!point.incompleteTablets().isEmpty()) {
                findings.add(point.shortfall());
            }
            if (!missing.isEmpty()) {
                findings.add(backup + " lacks " + String.join(" and ", missing));
            }
            if (findings.isEmpty()) {
                findings.add(backup + (unchecked.isEmpty() ? " is whole: " : " has all its files: ") + size(bytes));
            }
            return String.join("\n", findings)
                    + (unchecked.isEmpty()
                            ? ""
                            : ". Not checked (see --key-file and --tier): a restore also needs "
                                    + String.join("; ", unchecked));
        }
    }

    @Command(
            name = "restore",
            mixinStandardHelpOptions = true,
            description = "Copies a backup into the empty data directory of a new cluster's first node.")
    static final class Restore implements Callable<Integer> {
        @Mixin
        private Location location;

        @Parameters(index = "1", paramLabel = "DATA_DIR", description = "dataDir of the node with the smallest ID.")
        private Path dataDir;

        @Option(names = "--backup", paramLabel = "ID", description = "The backup (default: the newest that fits).")
        private @Nullable String backup;

        @Option(
                names = "--time",
                paramLabel = "TIME",
                description = "The moment to restore, such as 2027-01-31T09:30:00Z (default: the latest).")
        private @Nullable Instant time;

        @Option(
                names = "--allow-incomplete",
                description = "Also restores a moment at which a tablet had no leader, without what that one lacks.")
        private boolean allowIncomplete;

        @Option(
                names = "--part",
                paramLabel = "K/N",
                description =
                        "Restores only the share of the Kth of N nodes, in the order of their ids. Run it on each.")
        private String part = "1/1";

        @Override
        public Integer call() throws IOException {
            try (Repository repository = location.open()) {
                RestorePart share = RestorePart.parse(part);
                RestoreChoice choice = allowIncomplete
                        ? RestoreChoice.any(repository, Optional.ofNullable(backup), Optional.ofNullable(time))
                        : RestoreChoice.complete(
                                repository,
                                Optional.ofNullable(backup),
                                Optional.ofNullable(time),
                                location.global().err()::println);
                String id = choice.id();
                Consumer<String> err = location.global().err()::println;
                new BackupNeeds(repository, id, choice.point())
                        .check(Optional.empty(), Optional.empty(), err)
                        .unchecked()
                        .forEach(need -> err.accept("the restored cluster depends on " + need));
                Instant restored = new BackupReader(repository, id, err)
                        .restore(dataDir, choice.point(), Optional.ofNullable(time), share);
                location.global()
                        .output()
                        .print(
                                () -> Fields.of("backup", id, "time", restored.toString()),
                                () -> dataDir + " holds backup " + id + " as of " + restored
                                        + (share.count() == 1
                                                ? "; start its node, and the others with empty data directories"
                                                : "; restore the other parts from the same backup and time,"
                                                        + " then start all nodes")
                                        + ". They call nothing outside until 'sluice backup resume'");
                return ExitCode.OK;
            }
        }
    }

    @Command(
            name = "resume",
            mixinStandardHelpOptions = true,
            description = "Lets a restored cluster call the outside world: web hooks, mail, SMS, push, handlers, links"
                    + " and buckets. Stop the original first.")
    static final class Resume implements Callable<Integer> {
        @Mixin
        private Cluster cluster;

        @Override
        public Integer call() {
            return cluster.run((client, out) -> {
                client.services().call(BackupServiceGrpc.getResumeAfterRestoreMethod());
                out.print(() -> Map.of("resumed", true), () -> "nothing is paused by a restore any more");
            });
        }

        /** Empty if nothing waits. */
        static String advice(DescribeRestoreResponse restore) {
            List<String> paused = new ArrayList<>();
            if (restore.getTopicsPaused()) {
                paused.add("all web hooks, emails, SMS and pushes");
            }
            if (restore.getPausedPipes() > 0) {
                paused.add(restore.getPausedPipes() + " of the handlers, links, delivery streams and channels");
            }
            return paused.isEmpty()
                    ? ""
                    : "\n\npaused by a restore: " + String.join(", and ", paused)
                            + "; run 'sluice backup resume' once the original has stopped";
        }
    }

    private static String size(long bytes) {
        return String.format(Locale.ROOT, "%.1f MiB", bytes / (double) (1 << 20));
    }
}
