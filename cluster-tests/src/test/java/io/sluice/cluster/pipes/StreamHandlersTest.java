package io.sluice.cluster.pipes;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.client.ConsumerGroupInfo;
import io.sluice.client.HttpHandler;
import io.sluice.client.OutgoingRecord;
import io.sluice.client.PipeClient;
import io.sluice.cluster.check.HandledOrder;
import io.sluice.cluster.harness.HandlerCluster;
import io.sluice.cluster.harness.HandlerLoad;
import io.sluice.cluster.harness.NodeProcess;
import io.sluice.cluster.harness.NumberedRecords;
import io.sluice.cluster.harness.Operator;
import io.sluice.cluster.harness.StopSignal;
import io.sluice.cluster.harness.TestHandler;
import io.sluice.cluster.harness.TestHandler.Item;
import io.sluice.cluster.harness.TestHandler.Request;
import io.sluice.cluster.harness.TestHandler.Response;
import io.sluice.cluster.harness.Topics;
import java.io.IOException;
import java.time.Duration;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Tag("faults")
@Timeout(300)
final class StreamHandlersTest extends HandlerCluster {
    @Test
    void keysStayInOrderThroughFailuresReshardsAndDeaths() throws IOException {
        try (HandlerLoad load = new HandlerLoad(cluster, "ordered")) {
            awaitRounds(load, 2);
            load.records().split(0);
            for (NodeProcess node : cluster.nodes()) {
                awaitRounds(load, 2);
                node.kill();
                awaitRounds(load, 2);
                node.start();
                cluster.awaitLed();
            }
            load.records().merge(1);
            awaitRounds(load, 2);
            load.finish();
        }
    }

    @Test
    void aRecordThatAlwaysFailsStopsOnlyItsShardUntilItHasADeadLetterQueue() throws IOException {
        NumberedRecords records = new NumberedRecords(client, "poison", 2);
        IntStream.range(0, 3).forEach(round -> records.put());
        PipeClient.Source source = PipeClient.Source.ofStream("poison");
        HandledOrder order = new HandledOrder();
        try (TestHandler handler = TestHandler.started(request -> handleAllButK0Number2(request, order))) {
            HttpHandler settings = HttpHandler.at(handler.url()).withBatchSize(7);
            client.pipes().create(source, PipeClient.Definition.toHandler(PIPE, settings));
            eventually()
                    .until(() -> lagOfShards("poison").filter(lag -> lag == 0).count() == 1
                            && lastError(source).contains("batchItemFailures"));

            client.queues().createQueue("poison-dead");
            client.pipes()
                    .update(
                            source,
                            PipeClient.Definition.toHandler(
                                    PIPE, settings.withMaxAttempts(2).withDeadLetterQueue("poison-dead")));

            eventually().until(() -> lagOfShards("poison").allMatch(lag -> lag == 0));
            assertThat(Topics.drain(client, "poison-dead")).singleElement().satisfies(dead -> {
                assertThat(dead.body()).isEqualTo("2");
                assertThat(dead.attributes().toString()).contains("k0", "batchItemFailures");
            });
            assertThat(order.faults(NumberedRecords.KEYS, 3)).containsExactly("k0 got 3 after 1");
            assertThat(handler.takePeak()).isEqualTo(1);
        }
    }

    @Test
    void aWindowAndAFilterShapeTheBatchAndARecordThatIsTooLargeFailsAlone() throws IOException {
        client.streams().createStream("shaped", 1);
        client.queues().createQueue("shaped-dead");
        Operator operator = new Operator(cluster);
        operator.run("stream set shaped record-kib-max 10240");
        try (TestHandler handler = TestHandler.started(request -> Response.OK)) {
            operator.run("stream pipe create shaped p --window 8 --filter {\"a\":[1]} --max-attempts 1"
                    + " --dead-letter-queue shaped-dead --url " + handler.url());
            Stream.of("{\"a\":1}", "{\"a\":2}", "text", "{\"a\":1,\"b\":1}").forEach(data -> put("shaped", data));
            eventually().until(() -> !handler.requests().isEmpty());
            assertThat(handler.requests().get(0).items())
                    .extracting(Item::text)
                    .containsExactly("{\"a\":1}", "{\"a\":1,\"b\":1}");

            operator.run("stream pipe set shaped p --filter= --window 0");
            new StopSignal().within(Duration.ofSeconds(5));
            Stream.of("x".repeat(5 << 20), "after").forEach(data -> put("shaped", data));

            eventually().until(() -> handler.items().size() == 3);
            assertThat(Topics.drain(client, "shaped-dead"))
                    .as("the parts of one record")
                    .hasSize(6)
                    .allSatisfy(
                            dead -> assertThat(String.valueOf(dead.attributes().get("FailureReason")))
                                    .contains("does not fit"));
        }
    }

    private static Response handleAllButK0Number2(Request request, HandledOrder order) {
        for (Item item : request.items()) {
            if (item.key().equals("k0") && item.text().equals("2")) {
                return Response.failing(Stream.of(item));
            }
            order.note(item.key(), Integer.parseInt(item.text()));
        }
        return Response.OK;
    }

    private void put(String stream, String data) {
        var unused = client.streams().put(stream, OutgoingRecord.of("key", data));
    }

    private Stream<Long> lagOfShards(String stream) {
        return client.consumerGroups().describe(stream, "pipe:" + PIPE).shards().stream()
                .map(ConsumerGroupInfo.Shard::lagRecords);
    }

    private static void awaitRounds(HandlerLoad load, int more) {
        int before = load.records().numbers().size();
        eventually().until(() -> load.records().numbers().size() >= before + more);
    }
}
