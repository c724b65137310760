package io.sluice.cluster.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.api.v1.ListTierObjectsRequest;
import io.sluice.api.v1.ListTierObjectsResponse;
import io.sluice.api.v1.TierServiceGrpc;
import io.sluice.client.OutgoingMessage;
import io.sluice.client.OutgoingRecord;
import io.sluice.client.ReceivedMessage;
import io.sluice.client.SluiceClient;
import io.sluice.client.StartPosition;
import io.sluice.client.StreamReader;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterExtension;
import io.sluice.cluster.harness.ClusterPlan;
import io.sluice.cluster.harness.Commands;
import io.sluice.cluster.harness.Directories;
import io.sluice.cluster.harness.Metrics;
import io.sluice.cluster.harness.NodeProcess;
import io.sluice.cluster.harness.Operator;
import io.sluice.cluster.harness.Topics;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.function.Executable;

/** A year of an operator's work, in a seeded order. {@code -Dyear.seed} repeats one. */
@Tag("storage")
final class OperatorYearTest {
    private static final Path ROOT = Path.of("target", "clusters", "year").toAbsolutePath();
    private static final Path KEYS = ROOT.resolve("keys");
    private static final Path BACKUPS = ROOT.resolve("backups");
    private static final String LOCATION = "SLUICE_TIER_LOCATION";
    private static final String LEDGER = "ledger";
    private static final String ORDERS = "orders";
    private static final Duration DELETE_DELAY = Duration.ofSeconds(2);

    @RegisterExtension
    static final ClusterExtension CLUSTER = ClusterExtension.of(() -> {
        Directories.delete(ROOT);
        KeyFiles.addKey(KEYS);
        return configured(ClusterPlan.ofThree(), ROOT.resolve("tier"));
    });

    private final long seed = Long.getLong("year.seed", Long.getLong("sim.start", new Random().nextInt(1_000_000)));
    private final Random random = new Random(seed);
    private final Cluster cluster = CLUSTER.get();
    private final Operator operator = new Operator(cluster);

    @AutoClose
    private final SluiceClient client = cluster.client();

    private final List<String> written = new ArrayList<>();
    private Path tier = ROOT.resolve("tier");
    private String activeKey = "";

    @Test
    @Timeout(1200)
    void theOriginalReadsBackEqual() throws Throwable {
        activeKey = KeyFiles.activate(client, "");
        client.queues().createQueue(ORDERS);
        client.streams().createStream(LEDGER, 1);
        operator.run("stream set ledger retention unlimited");
        operator.run("stream set ledger local-retention 1s");
        List<Named<Executable>> steps = new ArrayList<>(List.of(
                Named.of("rotate keys", this::rotateKeys),
                Named.of("rotate keys", this::rotateKeys),
                Named.of("lose the tier", this::loseTheTier),
                Named.of("lose an object", this::loseAnObject),
                Named.of("move the tier", this::moveTheTier),
                Named.of("replace a node", this::replaceANode),
                Named.of("rehearse a restore", () -> rehearse(false)),
                Named.of("rehearse a restore, and detach it", () -> rehearse(true))));
        Collections.shuffle(steps, random);

        writeAndAwaitUpload();
        for (Named<Executable> step : steps) {
            System.out.println("seed " + seed + ": " + step.getName());
            step.getPayload().execute();
            writeAndAwaitUpload();
        }

        cluster.nodes().forEach(NodeProcess::kill);
        operator.awaitSettled();
        assertHoldsAll(client);
        operator.run("tier check");
        assertThat(cluster.awaitConverged()).isEmpty();
    }

    private void rotateKeys() throws IOException {
        String needed = activeKey;
        String unusedLine = KeyFiles.addKey(KEYS);
        String unused = KeyFiles.activate(client, "");
        KeyFiles.addKey(KEYS);
        activeKey = KeyFiles.activate(client, "");

        assertRefused("encryption retire " + needed, LEDGER);
        operator.run("encryption retire " + unused);
        KeyFiles.removeKey(KEYS, unusedLine);
    }

    private void loseTheTier() throws IOException {
        Path unmounted = Files.move(tier, ROOT.resolve("unmounted"));
        Files.createDirectories(tier);
        write();
        eventually(() -> assertRefused("tier status", "is not the store"));

        Directories.delete(tier);
        Files.move(unmounted, tier);
    }

    private void loseAnObject() throws IOException {
        operator.run("backup create " + BACKUPS);
        List<Path> objects = objects();
        Path object = objects.get(random.nextInt(objects.size()));
        Path aside = Files.move(object, ROOT.resolve("aside"));

        assertRefused("tier check", tier.relativize(object).toString());
        assertRefused(verifyCommand(), "lacks 1 of its");
        Files.move(aside, object);
    }

    private void moveTheTier() {
        Path former = tier;
        tier = ROOT.resolve("other-tier");
        operator.run("tier move " + tier);
        for (NodeProcess node : cluster.nodes()) {
            write();
            node.stop();
            node.set(LOCATION, tier.toString());
            operator.awaitSettled();
        }
        Directories.delete(former);
    }

    private void replaceANode() throws IOException {
        NodeProcess node = cluster.node(1 + random.nextInt(3));
        node.wipe();
        write();
        node.start();
        operator.run("node replace --no-wait " + node);
        operator.awaitSettled();
    }

    private void rehearse(boolean detach) throws IOException {
        operator.run("backup create " + BACKUPS);
        assertThat(operator.run("backup verify " + BACKUPS))
                .contains(activeKey, tier.toString())
                .doesNotContain("is whole");
        assertThat(operator.run(verifyCommand())).contains("is whole");
        List<Path> before = objects();
        // The worst mistake: the copy is told that the original is gone.
        ClusterPlan plan = configured(ClusterPlan.ofOne(), tier)
                .with(
                        "SLUICE_TIER_ADOPTED_CLUSTERS",
                        "["
                                + client.services()
                                        .call(TierServiceGrpc.getDescribeTierMethod())
                                        .getClusterId() + "]");
        try (Cluster copy = operator.restore(BACKUPS.toString(), plan);
                SluiceClient ofCopy = copy.client()) {
            if (detach) {
                assertThat(new Operator(copy).run("tier detach")).containsPattern("copied [1-9]");
            }
            assertHoldsAll(ofCopy);
            ofCopy.streams().deleteStream(LEDGER);
            await().during(DELETE_DELAY.multipliedBy(5))
                    .atMost(Cluster.HEALTHY_WITHIN)
                    .until(() -> before.stream().allMatch(Files::exists));
        }
    }

    private void write() {
        for (int i = 0; i < 10; i++) {
            String text = written.size() + " " + random.nextLong();
            client.streams().put(LEDGER, OutgoingRecord.of("key", text));
            client.queues().send(ORDERS, OutgoingMessage.of(text));
            written.add(text);
        }
    }

    private void writeAndAwaitUpload() {
        int before = objects().size();
        write();
        eventually(() -> {
            assertThat(objects()).hasSizeGreaterThan(before);
            assertThat(Metrics.of(cluster).sum("sluice_tier_waiting_bytes")).isZero();
            operator.run("tier status");
        });
    }

    private void assertHoldsAll(SluiceClient holder) {
        StreamReader reader = holder.streams().read(LEDGER, StartPosition.oldest());
        List<String> records = new ArrayList<>();
        eventually(() -> {
            reader.poll(10_000).forEach(record -> records.add(record.text()));
            assertThat(records).isEqualTo(written);
        });
        assertThat(Topics.drain(holder, ORDERS))
                .map(ReceivedMessage::body)
                .containsExactlyInAnyOrderElementsOf(written);
    }

    private void assertRefused(String command, String cause) {
        Commands.Result result = operator.attempt(command);
        assertThat(result.output()).contains(cause);
        assertThat(result.exitCode()).as(result.output()).isNotZero();
    }

    /** The objects that the original's rows refer to. */
    private List<Path> objects() {
        List<Path> objects = new ArrayList<>();
        String token = "";
        do {
            ListTierObjectsResponse page = TierServiceGrpc.newBlockingStub(
                            cluster.endpoints().get(0).channel())
                    .listTierObjects(ListTierObjectsRequest.newBuilder()
                            .setNextToken(token)
                            .build());
            page.getObjectsList().forEach(object -> objects.add(tier.resolve(object.getKey())));
            token = page.getNextToken();
        } while (!token.isEmpty());
        return objects;
    }

    private String verifyCommand() {
        return "backup verify " + BACKUPS + " --key-file " + KEYS + " --tier " + tier;
    }

    private static void eventually(ThrowingRunnable assertion) {
        await().atMost(Cluster.HEALTHY_WITHIN)
                .pollInterval(Duration.ofMillis(500))
                .untilAsserted(assertion);
    }

    private static ClusterPlan configured(ClusterPlan plan, Path tier) {
        return plan.with("SLUICE_ENCRYPTION_KEY_FILE", KEYS.toString())
                .with(LOCATION, tier.toString())
                .with("SLUICE_TIER_DELETE_DELAY", DELETE_DELAY.toSeconds() + "s");
    }
}
