package io.sluice.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.client.OutgoingMessage;
import io.sluice.client.OutgoingRecord;
import io.sluice.client.SluiceClient;
import io.sluice.client.StartPosition;
import io.sluice.client.StreamReader;
import io.sluice.client.StreamRecord;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterPlan;
import io.sluice.cluster.harness.Metrics;
import io.sluice.cluster.harness.NodeProcess;
import io.sluice.cluster.harness.Operator;
import io.sluice.cluster.harness.Placements;
import io.sluice.cluster.harness.Topics;
import io.sluice.cluster.storage.KeyFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** What a cluster stores since format 8: a moved and a dedicated tablet, tiered records, and data under two keys. */
record StoredPlacement(Cluster cluster, SluiceClient client) {
    private static final String QUEUE = "kept-dedicated";
    private static final String STREAM = "kept-tiered";
    private static final String KEYS = "test.keys";
    private static final List<String> TEXTS = List.of("in the clear", "under the former key", "under the active key");

    /** With the tier and the key file in this directory. */
    static ClusterPlan configure(ClusterPlan plan, Path directory) {
        return plan.with("SLUICE_ENCRYPTION_KEY_FILE", directory.resolve(KEYS).toString())
                .with("SLUICE_TIER_LOCATION", directory.resolve("tier").toString());
    }

    /** Writes the key file, with two keys that are no secret. */
    static void writeKeys(Path directory) throws IOException {
        Files.write(directory.resolve(KEYS), List.of(key((byte) 1), key((byte) 2)));
    }

    private static String key(byte filling) {
        byte[] key = new byte[32];
        Arrays.fill(key, filling);
        return Base64.getEncoder().encodeToString(key);
    }

    /** Needs more nodes than a tablet has replicas. Whatever is written afterwards is encrypted. */
    void store() {
        Operator operator = new Operator(cluster);
        Placements placements = new Placements(cluster);
        operator.run("cluster balance off");
        operator.run("queue create " + QUEUE + " --dedicated");
        client.streams().createStream(STREAM, 1);
        operator.run("stream set " + STREAM + " retention unlimited");
        write(TEXTS.get(0));
        var keys = KeyFiles.listed(client);
        for (int i = 0; i < keys.size(); i++) {
            KeyFiles.activate(client, keys.get(i).getKeyId());
            write(TEXTS.get(i + 1));
        }

        operator.run("stream set " + STREAM + " local-retention 1s");
        placements.until("a read from the tier", () -> records().equals(TEXTS) && readsFromTheTier() > 0);

        operator.awaitSettled();
        int tablet = placements.ownedBy("queue " + QUEUE).get(0);
        NodeProcess target = placements.outsiders(tablet).get(0);
        placements.beginMove(tablet, placements.holders(tablet).get(0), target);
        placements.until("the move", () -> placements.holders(tablet).contains(target));
        operator.awaitSettled();
    }

    private void write(String text) {
        client.queues().send(QUEUE, OutgoingMessage.of(text));
        client.streams().put(STREAM, OutgoingRecord.of("key", text));
    }

    /** The settings, the nodes of each tablet, and the states of the keys. */
    SortedMap<String, Object> described() {
        SortedMap<String, Object> all = new TreeMap<>();
        all.put("replicas", cluster.placement().getReplicas());
        all.put("balancing", cluster.placement().getBalancing());
        all.put("owners", cluster.placement().getOwnersMap());
        for (NodeProcess node : cluster.nodes()) {
            all.put("tablets of " + node, new Placements(cluster).dataTabletsOf(node));
        }
        all.put(
                "encryption keys",
                KeyFiles.listed(client).stream()
                        .map(key -> Map.of(
                                "id", key.getKeyId(), "state", key.getState(), "missingOn", key.getMissingOnList()))
                        .toList());
        all.put("tiered stream", client.streams().describe(STREAM));
        return all;
    }

    /** Reads all messages and records, and deletes the messages. */
    void assertReadable() throws InterruptedException {
        assertThat(records()).isEqualTo(TEXTS);
        assertThat(readsFromTheTier()).as("reads from the tier").isPositive();
        assertThat(Topics.drain(client, QUEUE)).map(message -> message.body()).isEqualTo(TEXTS);
    }

    private List<String> records() {
        StreamReader reader = client.streams().read(STREAM, StartPosition.oldest());
        return Stream.generate(() -> reader.poll(100))
                .takeWhile(page -> !page.isEmpty())
                .flatMap(List::stream)
                .map(StreamRecord::text)
                .toList();
    }

    private double readsFromTheTier() throws InterruptedException {
        return Metrics.of(cluster).sum("sluice_tier_requests_total", "operation=\"get\"");
    }
}
