package io.sluice.cluster.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.client.PipeClient;
import io.sluice.client.SluiceClient;
import io.sluice.client.StartPosition;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterExtension;
import io.sluice.cluster.harness.ClusterPlan;
import io.sluice.cluster.harness.NodeProcess;
import io.sluice.cluster.harness.NumberedRecords;
import io.sluice.cluster.harness.Operator;
import io.sluice.cluster.harness.Placements;
import io.sluice.cluster.harness.Requests;
import io.sluice.cluster.harness.Topics;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Two of five nodes die at once, and a tablet loses its majority. */
@Tag("operations")
final class LostTabletTest {
    private static final int LOST = 1;

    @RegisterExtension
    static final ClusterExtension CLUSTER = ClusterExtension.of(() -> ClusterPlan.of(5)
            .with("SLUICE_CLUSTER_DATA_TABLETS", "2")
            .with("SLUICE_CLUSTER_DEDICATED_TABLETS_PER_ACCOUNT", "0"));

    private final Cluster cluster = CLUSTER.get();
    private final Operator operator = new Operator(cluster);
    private final Placements placements = new Placements(cluster);
    private final Path backups = cluster.directory().resolve("backups");

    @Test
    @Timeout(900)
    void theRestGoesOnAndAnOperatorCanGiveItUp() throws Exception {
        List<NodeProcess> victims = arrange();
        try (SluiceClient client = cluster.client()) {
            // New resources fill the tablets in order, so these two are on the lost one and the next.
            operator.run("queue create lost");
            operator.run("queue create kept");
            operator.run("topic create events");
            operator.run("topic subscribe events lost --raw");
            operator.run("topic subscribe events kept --raw");
            cluster.createQueue("piped.fifo", Map.of("FifoQueue", "true"));
            NumberedRecords records = new NumberedRecords(client, "clicks", 5);
            client.pipes()
                    .create(
                            PipeClient.Source.ofStream("clicks"),
                            PipeClient.Definition.toQueue("p", "piped.fifo"),
                            StartPosition.oldest());
            putAndPipe(client, records);
            assertDeadLetterArrives(client, "lost");
            assertThat(operator.attempt("queue create own --dedicated").output())
                    .contains("a quota of 0 dedicated");
            assertThat(operator.attempt("tablet abandon 1 --accept-data-loss").output())
                    .contains("has a leader");
            operator.run("backup create " + backups);

            operator.run("send lost last");
            placements.until(
                    "three copies",
                    () -> cluster.tablets().get(LOST).getReplicasList().stream()
                            .allMatch(replica -> replica.getLagEntries() == 0));
            NodeProcess survivor = placements.holders(LOST).get(2);
            victims.forEach(NodeProcess::kill);
            survivor.kill(); // it then has the last message only in its log
            survivor.start();
            placements.until("the survivor", () -> cluster.isReady(survivor));
            assertTheRestGoesOn(client);
            abandon();

            Topics.awaitDelivered(client, "events");
            putAndPipe(client, records);
            operator.run("queue create lost");
            assertThat(cluster.tablets().get(LOST).getResources()).isOne();
            assertDeadLetterArrives(client, "lost");
            operator.awaitSettled(); // the two return with their replicas from before
            placements.beginMove(LOST, placements.holders(LOST).get(0), victims.get(0));
            operator.awaitSettled();
            putAndPipe(client, records);
            records.checkPiped("piped.fifo");
            operator.run("send lost afterwards");
            assertThat(cluster.awaitConverged()).isEmpty();
        }
        assertThat(operator.run("backup create --keep 1 " + backups)).doesNotContain("deleted");
        cluster.nodes().forEach(NodeProcess::kill);
        try (Cluster restored = operator.restore(backups.toString(), ClusterPlan.ofThree())) {
            assertThat(new Operator(restored).run("receive lost")).contains("afterwards");
        }
    }

    /** Returns two nodes that share no tablet but the one. */
    private List<NodeProcess> arrange() {
        placements.until("five data tablets", () -> cluster.tablets().size() == 6);
        operator.awaitSettled();
        operator.run("cluster balance off");
        List<NodeProcess> victims = placements.holders(LOST).subList(0, 2);
        for (int tablet = 2; tablet <= 5; tablet++) {
            if (placements.holders(tablet).containsAll(victims)) {
                placements.beginMove(
                        tablet, victims.get(0), placements.outsiders(tablet).get(0));
            }
        }
        operator.awaitSettled();
        return victims;
    }

    private void assertTheRestGoesOn(SluiceClient client) throws IOException {
        placements.until(
                "the outage", () -> operator.attempt("tablet abandon 1").exitCode() == 0);
        for (String body : List.of("first", "second")) {
            operator.run("topic publish events " + body);
            assertThat(operator.run("receive kept --wait 20 --delete")).contains(body);
        }
        IntStream.range(0, 6).forEach(number -> operator.run("queue create new" + number));
        new NumberedRecords(client, "new", 5).put();
        assertThat(cluster.nodes()).filteredOn(NodeProcess::isAlive).allMatch(cluster::isReady);
        assertThat(operator.attempt("status --check").exitCode()).isEqualTo(4);

        operator.run("send new0 meanwhile");
        var created = operator.attempt("backup create --keep 1 " + backups);
        assertThat(created.output()).contains("incomplete").doesNotContain("deleted");
        assertThat(created.exitCode()).as(created.output()).isEqualTo(4);
        assertThat(operator.attempt("backup verify " + backups).exitCode()).isEqualTo(4);
        try (Cluster restored = operator.restore("--allow-incomplete " + backups, ClusterPlan.ofOne())) {
            assertThat(new Operator(restored).run("receive new0")).contains("meanwhile");
            assertThat(new Operator(restored).run("receive lost --max 10")).contains("last");
        }
    }

    private void abandon() {
        assertThat(operator.run("tablet abandon 1"))
                .contains("queue lost", "stream clicks", "item tables", "Nothing was changed")
                .doesNotContain("kept", "new");
        assertThat(operator.run("queue list")).contains("lost");
        operator.run("tablet abandon 1 --accept-data-loss");
        placements.until(
                "the new tablet",
                () -> cluster.tablets().get(LOST).getResources() == 0
                        && operator.attempt("tablet abandon 1").output().contains("has a leader"));
        assertThat(operator.run("queue list")).contains("kept").doesNotContain("lost");
    }

    private void putAndPipe(SluiceClient client, NumberedRecords records) {
        records.put();
        placements.until(
                "the pipe",
                () -> client.consumerGroups().describe("clicks", "pipe:p").lagRecords() == 0);
    }

    /** The receiving tablet would drop a dead letter whose sequence it has seen before. */
    private void assertDeadLetterArrives(SluiceClient client, String source) {
        client.queues()
                .setAttributes(
                        source, Map.of("RedrivePolicy", Requests.redrivePolicy("kept", 1), "VisibilityTimeout", "0"));
        operator.run("send " + source + " poison");
        placements.until("the dead letter", () -> {
            operator.run("receive " + source);
            return operator.run("receive kept --delete").contains("poison");
        });
    }
}
