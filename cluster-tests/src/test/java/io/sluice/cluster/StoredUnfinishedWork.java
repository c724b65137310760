package io.sluice.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.client.OutgoingMessage;
import io.sluice.client.OutgoingRecord;
import io.sluice.client.PipeClient;
import io.sluice.client.SluiceClient;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.DeliveredFiles;
import io.sluice.cluster.harness.DeliveryLoad;
import io.sluice.cluster.harness.Operator;
import io.sluice.cluster.harness.StreamQueue;
import io.sluice.cluster.harness.TestHandler;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;

/**
 * Work that was stopped halfway: an open plan of a delivery stream, handlers that were paused after a failure, and
 * leased records of a queue on a stream.
 *
 * @param buckets the nodes' {@code firehose.directory}
 */
record StoredUnfinishedWork(Cluster cluster, SluiceClient client, Path buckets) {
    private static final String DELIVERY = "halfway-delivery";
    private static final String STREAM = "halfway-numbers";
    private static final String QUEUE = "halfway-jobs";
    private static final String PIPE = "work";
    private static final String JOB = "a job that has failed";
    private static final int RECORDS_DONE = 2;
    private static final int RECORDS = 5;
    private static final List<String> RECORDS_LEFT = List.of("2", "3", "4");
    private static final List<String> PARTITIONS = List.of("first", "second");

    /** Each has one record of the open plan, and one that came later. */
    private static final int PARTITIONED_RECORDS = 2 * PARTITIONS.size();

    void store() throws IOException {
        leavePlanOpen();
        client.streams().createStream(STREAM, 1);
        DeliveryLoad.putNumbers(client, STREAM, 0, RECORDS_DONE);
        try (StreamQueue queue = new StreamQueue(cluster, client, STREAM)) {
            collect(queue::take, RECORDS_DONE);
            DeliveryLoad.putNumbers(client, STREAM, RECORDS_DONE, RECORDS);
            collect(queue::lease, RECORDS - RECORDS_DONE);
        }
        pauseHandlersAfterAFailure();
    }

    /**
     * One object of the plan is written. A file stands where the other one needs its folder. Only the rules of
     * format 14 understand the query.
     */
    private void leavePlanOpen() throws IOException {
        Files.createDirectories(prefix());
        Files.createFile(obstacle());
        client.streams().createStream(DELIVERY, 1);
        putPartitioned(0, PARTITIONS.size());
        new Operator(cluster)
                .run("firehose create %s --stream %s --bucket lake --interval 0".formatted(DELIVERY, DELIVERY)
                        + " --partition-by {part:.part|ascii_downcase} --prefix " + DELIVERY
                        + "/!{partitionKeyFromQuery:part}/");
        awaitTrue(() -> !client.firehose().describe(DELIVERY).getLastError().isEmpty());
        StoredDeliveries.pause(client, DELIVERY);
        putPartitioned(PARTITIONS.size(), PARTITIONED_RECORDS);
        assertThat(delivered()).containsExactly(partitioned(0));
    }

    private void pauseHandlersAfterAFailure() throws IOException {
        Operator operator = new Operator(cluster);
        cluster.createQueue(QUEUE, Map.of("VisibilityTimeout", "5"));
        client.queues().send(QUEUE, OutgoingMessage.of(JOB));
        try (TestHandler handler = TestHandler.started(StoredUnfinishedWork::failWhatIsLeft)) {
            String options = " --url " + handler.url();
            operator.run("queue pipe create " + QUEUE + " " + PIPE + options);
            operator.run("stream pipe create " + STREAM + " " + PIPE + options + " --from oldest --batch-size 1");
            for (PipeClient.Source source : sources()) {
                awaitTrue(() -> !client.pipes().list(source).get(0).lastError().isEmpty());
                client.pipes().setPaused(source, PIPE, true);
            }
        }
    }

    private static TestHandler.Response failWhatIsLeft(TestHandler.Request request) {
        return request.body().equals(JOB)
                        || RECORDS_LEFT.contains(request.items().get(0).text())
                ? new TestHandler.Response(500, "")
                : TestHandler.Response.OK;
    }

    /** Each goes on where it stopped, and repeats nothing that was done. */
    void assertFinished() throws IOException {
        Files.deleteIfExists(obstacle());
        client.firehose().setPaused(DELIVERY, false);
        awaitTrue(() -> delivered().contains(partitioned(PARTITIONED_RECORDS - 1))
                && delivered().size() >= PARTITIONED_RECORDS);
        assertThat(delivered())
                .containsExactlyInAnyOrderElementsOf(IntStream.range(0, PARTITIONED_RECORDS)
                        .mapToObj(StoredUnfinishedWork::partitioned)
                        .toList());

        try (StreamQueue queue = StreamQueue.open(cluster, STREAM)) {
            assertThat(collect(queue::take, RECORDS_LEFT.size())).containsExactlyInAnyOrderElementsOf(RECORDS_LEFT);
        }

        TestHandler.Request job = resume("queue", QUEUE, "").get(0);
        assertThat(job.body()).isEqualTo(JOB);
        assertThat(Integer.parseInt(job.headers().getFirst("X-Aws-Sqsd-Receive-Count")))
                .isGreaterThan(1);
        // The window must end although the records arrived a hundred years from now.
        assertThat(resume("stream", STREAM, " --batch-size 10 --window 1")
                        .get(0)
                        .items())
                .map(TestHandler.Item::text)
                .isEqualTo(RECORDS_LEFT);
    }

    private List<TestHandler.Request> resume(String kind, String source, String options) throws IOException {
        Operator operator = new Operator(cluster);
        try (TestHandler handler = TestHandler.started(request -> TestHandler.Response.OK)) {
            operator.run("%s pipe set %s %s --url %s".formatted(kind, source, PIPE, handler.url()) + options);
            operator.run("%s pipe resume %s %s".formatted(kind, source, PIPE));
            awaitTrue(() -> !handler.requests().isEmpty());
            operator.run("%s pipe pause %s %s".formatted(kind, source, PIPE));
            return handler.requests();
        }
    }

    private static List<PipeClient.Source> sources() {
        return List.of(PipeClient.Source.ofQueue(QUEUE), PipeClient.Source.ofStream(STREAM));
    }

    private void putPartitioned(int from, int to) {
        client.streams()
                .putAll(
                        DELIVERY,
                        IntStream.range(from, to)
                                .mapToObj(number -> OutgoingRecord.of("key", partitioned(number)))
                                .toList());
    }

    private static String partitioned(int number) {
        return "{\"part\":\"%s\",\"number\":%d}".formatted(PARTITIONS.get(number % PARTITIONS.size()), number);
    }

    private List<String> delivered() throws IOException {
        return new DeliveredFiles(prefix()).lines();
    }

    private Path prefix() {
        return buckets.resolve("lake").resolve(DELIVERY);
    }

    private Path obstacle() {
        return prefix().resolve(PARTITIONS.get(1));
    }

    private static List<String> collect(Callable<List<String>> receive, int count) {
        List<String> received = new ArrayList<>();
        awaitTrue(() -> {
            received.addAll(receive.call());
            return received.size() >= count;
        });
        return received;
    }

    private static void awaitTrue(Callable<Boolean> condition) {
        await().atMost(Cluster.HEALTHY_WITHIN).until(condition);
    }
}
