package io.sluice.cluster.placement;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.client.AccessCredentials;
import io.sluice.client.OutgoingMessage;
import io.sluice.client.SluiceClient;
import io.sluice.client.cli.support.ExitCode;
import io.sluice.cluster.clients.AccessKeys;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterExtension;
import io.sluice.cluster.harness.JsonApi;
import io.sluice.cluster.harness.Operator;
import io.sluice.cluster.harness.Operator.Ended;
import io.sluice.cluster.harness.SharedCluster;
import io.sluice.cluster.harness.StopSignal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Relocation in the command line and in resource files. */
@Tag("operations")
@Timeout(180)
final class RelocationVerbsTest {
    @RegisterExtension
    static final ClusterExtension CLUSTER = ClusterExtension.shared(SharedCluster.WITH_KEYS);

    private static final String ACCOUNT = "838300000001";

    private final Cluster cluster = CLUSTER.get();
    private final AccessCredentials operator = AccessKeys.create(cluster, ACCOUNT, List.of("*", "sluice:*"));
    private final AccessCredentials developer =
            AccessKeys.create(cluster, ACCOUNT, List.of("sqs:*", "sns:*", "kinesis:*", "firehose:*"));
    private final SluiceClient client = AccessKeys.client(cluster, operator);

    @TempDir
    Path folder;

    @AfterEach
    void deleteQueues() {
        try (client) {
            client.queues().listQueues("").forEach(client.queues()::deleteQueue);
        }
    }

    @Test
    void aQueueGetsATabletOfItsOwnAndReturns() throws IOException {
        AccessCredentials reader = AccessKeys.create(cluster, ACCOUNT, List.of("sqs:GetQueueAttributes"));
        run("queue create orders");
        run("send orders kept");

        int own = json("queue relocate orders --dedicated").get("to_tablet_id").asInt();

        assertThat(attempt(reader, "queue describe orders").out()).contains("on tablet " + own + ", dedicated");
        assertThat(run("queue relocate orders --dedicated")).contains("is there already");
        assertThat(run("status")).contains("tablet " + own + " is dedicated: queue orders");
        assertThat(attempt(developer, "queue relocate orders --shared").err()).contains("not authorized");
        run("queue relocate orders --shared");
        assertThat(attempt(reader, "queue describe orders").out()).contains(", shared");
        assertThat(run("receive orders")).contains("kept");
    }

    @Test
    void aCancellationTellsWhereTheQueueIs() throws IOException {
        run("queue create large");
        for (int i = 0; i < 30; i++) {
            client.queues().send("large", OutgoingMessage.of("x".repeat(1 << 20)));
        }
        int from = tabletOf("large");
        assertThat(run("queue relocate large --cancel")).contains("is not relocating");

        run("queue relocate large --no-wait --tablet " + (from % 3 + 1));
        Ended cancel = attempt(operator, "queue relocate large --cancel");

        // The relocation may win the race.
        boolean stayed = cancel.out().contains("stays on tablet " + from);
        assertThat(tabletOf("large")).as(cancel.toString()).isEqualTo(stayed ? from : from % 3 + 1);
        assertThat(json("status").at("/placement/relocation/state").asText())
                .isEqualTo(stayed ? "cancelled" : "completed");
    }

    @Test
    void aLateWishIsRefusedUnlessItIsMetOrStored() {
        run("queue create late");
        run("queue create early --dedicated");
        List<String> wishes = List.of("queue create %s --dedicated", "queue tag %s sluice:dedicated=true");

        for (String wish : wishes) {
            Ended refused = attempt(operator, wish.formatted("late"));
            assertThat(refused.exitCode()).isEqualTo(ExitCode.ERROR);
            assertThat(refused.err()).contains("sluice queue relocate late --dedicated");
        }
        assertThat(client.queues().tags("late")).isEmpty();

        run("queue relocate early --shared");
        run("queue relocate late --dedicated");
        wishes.forEach(wish -> List.of("early", "late").forEach(queue -> run(wish.formatted(queue))));
        assertThat(run("queue describe early")).contains(", shared");
    }

    @Test
    void whatIsNoQueueIsRefused() {
        run("topic create news");

        // A node looks for the topic in its own replica of the catalog, which may lag.
        Awaitility.await()
                .untilAsserted(() -> assertThat(attempt(operator, "queue relocate news --dedicated")
                                .err())
                        .contains("stay where they are"));
        assertThat(attempt(operator, "queue relocate typo --dedicated").exitCode())
                .isEqualTo(ExitCode.NOT_FOUND);
        run("topic delete news");
    }

    @Test
    void aFileRelocatesOnlyIfItSaysSo() throws IOException {
        String dedicated = apply("filed: {dedicated: true, tags: {'sluice:dedicated': true}}");
        run("queue create filed");

        assertThat(attempt(operator, apply("filed: {tags: {'sluice:dedicated': true}}"))
                        .err())
                .contains("line 2", "'dedicated: true'");
        assertThat(attempt(developer, dedicated).err()).contains("needs sluice:RelocateQueue");
        assertThat(run(dedicated + " --dry-run")).contains("would relocate queue filed to a dedicated tablet");
        assertThat(run("export")).doesNotContain("dedicated");

        run(dedicated);
        assertThat(run("export")).contains("dedicated: true");
        assertThat(attempt(developer, dedicated).out()).contains("nothing to change");
        assertThat(run(apply("filed:"))).contains("nothing to change");

        assertThat(run(apply("filed: {dedicated: false}"))).contains("relocate queue filed to a shared tablet");
        assertThat(run("export")).contains("dedicated: false");
        assertThat(run(apply("filed: {tags: {'sluice:dedicated': true}}"))).contains("nothing to change");
    }

    @Test
    void anExportCreatesItsQueuesWhereTheyWere() throws IOException {
        assertThat(attempt(developer, apply("own: {dedicated: true}")).exitCode())
                .isZero();
        run("queue create returned --dedicated");
        run("queue relocate returned --shared");
        String exported = run("export");

        run("apply " + Files.writeString(folder.resolve("copy.yaml"), exported.replaceAll("(own|returned):", "$1-2:")));

        assertThat(run("queue describe own-2")).contains(", dedicated");
        assertThat(run("queue describe returned-2")).contains(", shared");
        assertThat(client.queues().tags("returned-2")).containsEntry("sluice:dedicated", "true");
    }

    @Test
    void busyQueuesOfOneTabletAreSpread() throws IOException {
        List<String> queues = List.of("busy-a", "busy-b");
        for (String queue : queues) {
            run("queue create " + queue);
            run("queue relocate " + queue + " --tablet 1");
        }
        assertThat(run("queue rebalance --measure 1")).contains("no relocation would help");
        assertThat(attempt(operator, "queue rebalance --measure 16").err()).contains("1 to 15 seconds");
        StopSignal stop = new StopSignal();
        CompletableFuture<Void> load = CompletableFuture.runAsync(() -> {
            while (!stop.within(Duration.ofMillis(20))) {
                queues.forEach(
                        queue -> client.queues().sendBatch(queue, Collections.nCopies(100, OutgoingMessage.of("x"))));
            }
        });
        try {
            assertThat(run("queue rebalance --measure 3")).containsPattern("busy-. +" + ACCOUNT + " +\\d+ +1 +[23]");
            assertThat(List.of(tabletOf("busy-a"), tabletOf("busy-b"))).containsOnly(1);

            assertThat(json("queue rebalance --measure 3 --apply").get("relocations"))
                    .hasSize(1);

            assertThat(tabletOf("busy-a")).isNotEqualTo(tabletOf("busy-b"));
            assertThat(json("queue rebalance --measure 3").get("relocations")).isEmpty();
        } finally {
            stop.stop();
        }
        assertThat(load).succeedsWithin(Duration.ofMinutes(1));
    }

    /** The words that apply a file with this queue. */
    private String apply(String queue) throws IOException {
        return "apply " + Files.writeString(Files.createTempFile(folder, "", ".yaml"), "queues:\n  " + queue + "\n");
    }

    private int tabletOf(String queue) throws IOException {
        return json("queue describe " + queue).get("tablet_id").asInt();
    }

    private JsonNode json(String words) throws IOException {
        return JsonApi.JSON.readTree(run(words + " -o json"));
    }

    private String run(String words) {
        Ended ended = attempt(operator, words);
        assertThat(ended.exitCode()).as("%s: %s", words, ended.err()).isZero();
        return ended.out();
    }

    private Ended attempt(AccessCredentials key, String words) {
        return new Operator(cluster).executeAs(key, words);
    }
}
