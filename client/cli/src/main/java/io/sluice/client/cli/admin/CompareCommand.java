package io.sluice.client.cli.admin;

import io.sluice.api.v1.AdminServiceGrpc;
import io.sluice.api.v1.CompareReplicasRequest;
import io.sluice.api.v1.CompareReplicasResponse;
import io.sluice.api.v1.ReplicaDigest;
import io.sluice.api.v1.TabletStatus;
import io.sluice.client.cli.support.Cluster;
import io.sluice.client.cli.support.ExitCode;
import io.sluice.client.cli.support.Output;
import io.sluice.client.cli.support.Seconds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "compare",
        mixinStandardHelpOptions = true,
        description = "Compares the replicas of tablets row by row; exits with 4 unless they are equal.")
public final class CompareCommand implements Callable<Integer> {
    private static final String EQUAL = "equal";

    /** Digits of a digest shown in tables; JSON has all of them. */
    private static final int DIGITS_SHOWN = 12;

    /** A node spends no longer than this on a call. */
    private static final int TIMEOUT_SECONDS_MAX = 60;

    @Mixin
    private Cluster cluster;

    @Parameters(
            arity = "0..1",
            paramLabel = "TABLET",
            description = "Number of the tablet; 0 is the catalog (default: all tablets, one after another).")
    private @Nullable Integer tablet;

    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            defaultValue = "60",
            description = "Timeout for reading all rows of a tablet, 1 to 60 (default: ${DEFAULT-VALUE}).",
            converter = Seconds.class)
    private int timeoutSeconds;

    @Override
    public Integer call() {
        if (timeoutSeconds < 1 || timeoutSeconds > TIMEOUT_SECONDS_MAX) {
            throw new IllegalArgumentException(
                    "--timeout must be 1 to " + TIMEOUT_SECONDS_MAX + ", not " + timeoutSeconds);
        }
        return cluster.call(Duration.ofSeconds(timeoutSeconds), (client, out) -> {
            List<Integer> tablets = tablet != null
                    ? List.of(tablet)
                    : client.services().call(AdminServiceGrpc.getListTabletsMethod()).getTabletsList().stream()
                            .map(TabletStatus::getTabletId)
                            .toList();
            List<Comparison> found = new ArrayList<>();
            for (int each : tablets) {
                var request =
                        CompareReplicasRequest.newBuilder().setTabletId(each).build();
                found.add(new Comparison(
                        each, client.services().call(AdminServiceGrpc.getCompareReplicasMethod(), request)));
            }
            boolean equal =
                    found.stream().allMatch(comparison -> comparison.verdict().equals(EQUAL));
            out.print(() -> object(found, equal), () -> table(found));
            return equal ? ExitCode.OK : ExitCode.CONDITION;
        });
    }

    private static String table(List<Comparison> found) {
        List<List<String>> rows = new ArrayList<>();
        for (Comparison comparison : found) {
            for (ReplicaDigest replica : comparison.result().getReplicasList()) {
                boolean known = replica.getProblem().isEmpty();
                rows.add(List.of(
                        Integer.toString(comparison.tabletId()),
                        comparison.verdict(),
                        replica.getNodeId(),
                        known ? replica.getTerm() + ":" + replica.getIndex() : "-",
                        known ? Long.toString(replica.getRows()) : "-",
                        known ? replica.getSha256().substring(0, DIGITS_SHOWN) : replica.getProblem()));
            }
        }
        return Output.table(List.of("TABLET", "VERDICT", "NODE", "TERM:INDEX", "ROWS", "DIGEST"), rows);
    }

    private static Map<String, Object> object(List<Comparison> found, boolean equal) {
        Map<String, Object> object = new LinkedHashMap<>();
        object.put("equal", equal);
        object.put("tablets", found.stream().map(CompareCommand::object).toList());
        return object;
    }

    private static Map<String, Object> object(Comparison comparison) {
        Map<String, Object> object = new LinkedHashMap<>();
        object.put("tablet_id", comparison.tabletId());
        object.put("verdict", comparison.verdict());
        object.put(
                "replicas",
                comparison.result().getReplicasList().stream()
                        .map(CompareCommand::object)
                        .toList());
        return object;
    }

    private static Map<String, Object> object(ReplicaDigest replica) {
        Map<String, Object> object = new LinkedHashMap<>();
        object.put("node_id", replica.getNodeId());
        object.put("problem", replica.getProblem());
        object.put("term", replica.getTerm());
        object.put("index", replica.getIndex());
        object.put("rows", replica.getRows());
        object.put("sha256", replica.getSha256());
        return object;
    }

    private record Comparison(int tabletId, CompareReplicasResponse result) {
        String verdict() {
            return switch (result.getVerdict()) {
                case REPLICA_VERDICT_EQUAL -> EQUAL;
                case REPLICA_VERDICT_DIFFERENT -> "different";
                case REPLICA_VERDICT_INCOMPARABLE, REPLICA_VERDICT_UNSPECIFIED, UNRECOGNIZED -> "incomparable";
            };
        }
    }
}
