package io.sluice.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterPlan;
import io.sluice.cluster.harness.Directories;
import io.sluice.cluster.harness.FaultRun;
import io.sluice.cluster.harness.NodeProcess;
import io.sluice.cluster.harness.Operator;
import io.sluice.cluster.harness.Release;
import io.sluice.cluster.harness.StoredThings;
import io.sluice.cluster.harness.WorkloadPlan;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Three nodes of a release before the last are upgraded under load, and keep all that they have. */
@Tag("release")
@Timeout(900)
final class OlderReleasesTest {
    private static final String ADVICE = "too old for a rolling upgrade: stop all nodes, then start all";

    @FunctionalInterface
    private interface Upgrade {
        FaultRun.Faults of(Cluster cluster);
    }

    static Stream<Release> olderReleases() {
        return Stream.of(Release.values()).filter(release -> release != Release.newest());
    }

    @ParameterizedTest
    @MethodSource("olderReleases")
    void allNodesStartAfterACrashWithAFollowerThatIsBehind(Release release) throws Exception {
        assertNothingIsLost(release, "stopped", cluster -> load -> {
            cluster.node(3).kill();
            FaultRun.awaitProgress(load);
            cluster.nodes().forEach(NodeProcess::kill);
            cluster.nodes().forEach(node -> node.install(Optional.empty()));
            List<NodeProcess> majority = cluster.nodes().subList(0, 2);
            new FormatKills(cluster).atTheFirstStart(majority);
            majority.forEach(NodeProcess::start);
            FaultRun.awaitProgress(load);
        });
    }

    @ParameterizedTest
    @MethodSource("olderReleases")
    void aRollingUpgradeIsToldToStopAndLosesNothing(Release release) throws Exception {
        assertNothingIsLost(release, "rolling", cluster -> load -> {
            NodeProcess first = cluster.node(1);
            restart(first, Optional.empty());
            awaitAdvice(cluster, first, 503);
            for (NodeProcess asked : List.of(first, cluster.node(2))) {
                String endpoint = " --endpoints " + cluster.endpoint(asked).address();
                assertThat(new Operator(cluster)
                                .attempt("await-ready --timeout 5" + endpoint)
                                .output())
                        .contains("not ready", ADVICE);
                assertThat(new Operator(cluster).attempt("status" + endpoint).output())
                        .contains(ADVICE);
            }
            await().atMost(Cluster.HEALTHY_WITHIN)
                    .until(() -> Files.readString(first.log()).contains(ADVICE));
            FaultRun.awaitProgress(load);
            restart(first, Optional.of(release.node()));
            cluster.awaitLed();

            restart(first, Optional.empty());
            restart(cluster.node(2), Optional.empty());
            awaitAdvice(cluster, first, 200);
            FaultRun.awaitProgress(load);
            restart(cluster.node(3), Optional.empty());
        });
    }

    /** Its leaders serve a format that this release does not, and the first new node must get ready beside them. */
    @Test
    void theLastReleaseIsUpgradedNodeByNodeEvenIfItsOwnUpgradeWasNotFinalized() throws Exception {
        Path last = Release.newest().node();
        assertNothingIsLost(Release.VERSION_0_3, "not-finalized", cluster -> load -> {
            for (Optional<Path> jar : List.of(Optional.of(last), Optional.<Path>empty())) {
                for (NodeProcess node : cluster.nodes()) {
                    restart(node, jar);
                    await("a ready " + node).atMost(Cluster.HEALTHY_WITHIN).until(() -> cluster.isReady(node));
                    cluster.awaitLed();
                    FaultRun.awaitProgress(load);
                }
            }
        });
    }

    private static void assertNothingIsLost(Release release, String name, Upgrade upgrade) throws Exception {
        Path directory = Path.of("target", "clusters", name + "-upgrade-from-" + release);
        try (Cluster cluster = Cluster.start(ClusterPlan.ofThree().running(release.node()), directory)) {
            StoredThings things = new StoredThings(cluster);
            things.store(Instant.now());
            Map<String, Object> stored = things.described();

            new FaultRun(cluster, name, WorkloadPlan.prompt(11)).run(upgrade.of(cluster));

            assertThat(new FormatKills(cluster).formats(cluster.node(3)))
                    .containsOnly(Release.newest().format());
            assertThat(things.described()).isEqualTo(stored);
            new Operator(cluster).run("cluster finalize");
            things.assertRemembered();
            assertThat(cluster.awaitConverged()).isEmpty();
        }
        Directories.delete(directory);
    }

    private static void restart(NodeProcess node, Optional<Path> jar) {
        node.stop();
        node.install(jar);
        node.start();
    }

    private static void awaitAdvice(Cluster cluster, NodeProcess node, int status) {
        HttpRequest request = HttpRequest.newBuilder(URI.create(cluster.httpAddress(node) + "/readyz"))
                .build();
        try (HttpClient client = HttpClient.newHttpClient()) {
            await().atMost(Cluster.HEALTHY_WITHIN).ignoreExceptions().untilAsserted(() -> {
                HttpResponse<String> response = client.send(request, HttpResponse.BodyHandlers.ofString());
                assertThat(response.body()).contains(ADVICE);
                assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
            });
        }
    }
}
