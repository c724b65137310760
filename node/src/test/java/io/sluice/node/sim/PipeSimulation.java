package io.sluice.node.sim;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Sets;
import io.sluice.api.v1.ConsumerGroupServiceGrpc;
import io.sluice.api.v1.CreateDeliveryStreamRequest;
import io.sluice.api.v1.CreatePipeRequest;
import io.sluice.api.v1.CreateStreamQueueRequest;
import io.sluice.api.v1.FirehoseServiceGrpc;
import io.sluice.api.v1.PipeHandler;
import io.sluice.api.v1.StreamQueueServiceGrpc;
import io.sluice.node.model.stream.Pipe;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * One pipe of each kind runs while nodes are killed between any two steps or restarted, leaders change, and handlers,
 * the bucket and the remote fail. Then all heals, and what each target has got is compared with the guarantees.
 */
final class PipeSimulation {
    private static final String STREAM = "s";
    static final String STREAM_ARN = "arn:aws:kinesis:us-east-1:000000000000:stream/" + STREAM;
    private static final List<String> HANDLERS = List.of("of-queue", "of-fifo", "of-stream", "of-firehose");

    /** So many that faults alone do not use them up. */
    private static final int ATTEMPTS = 12;

    /** Their pauses add up to a minute, which is longer than the faults last. */
    private static final int RECORD_ATTEMPTS = 7;

    private static final int CONCURRENCY = 3;
    private static final List<String> LINKED = List.of("", ".fifo");

    /** A call of Firehose's endpoint may hang for three minutes, and a pause follows. */
    private static final long PATIENCE_MILLIS = 240_000;

    final PipeCluster cluster;
    private final SeededRandom random;
    private final List<String> sent = new ArrayList<>();
    private int steps;
    private int kills;

    PipeSimulation(long seed) {
        cluster = new PipeCluster(seed);
        random = cluster.router.random;
        createHandlerPipes();
        createOtherPipes();
        LINKED.forEach(this::createLinks);
    }

    /** Messages go to the remote and come back. */
    private void createLinks(String suffix) {
        cluster.createQueue("out" + suffix, ATTEMPTS);
        cluster.createQueue("far" + suffix, 0, Map.of("Extensions", "true"));
        cluster.createQueue("in" + suffix, 0);
        cluster.push("out" + suffix, "far" + suffix);
        cluster.pull("far" + suffix, "in" + suffix);
    }

    private void createHandlerPipes() {
        cluster.createStream(STREAM);
        cluster.createQueue("q", ATTEMPTS);
        cluster.createQueue("q.fifo", ATTEMPTS);
        cluster.createQueue("dead-records", 0);
        UnaryOperator<PipeHandler.Builder> lambda = handler -> handler.setFormat("lambda")
                .setBatchSize(1 + random.below(10))
                .setConcurrency(CONCURRENCY)
                .setTimeoutSeconds(2);
        cluster.createPipe(PipeCluster.ofQueue("q"), "of-queue", lambda);
        cluster.createPipe(PipeCluster.ofQueue("q.fifo"), "of-fifo", lambda);
        cluster.createPipe(
                PipeCluster.ofStream(STREAM),
                "of-stream",
                handler -> lambda.apply(handler).setMaxAttempts(RECORD_ATTEMPTS).setDeadLetterQueue("dead-records"));
        boolean names = random.percent(50);
        cluster.handler("of-fifo").namesFailures = names;
        cluster.handler("of-stream").namesFailures = !names;
    }

    private void createOtherPipes() {
        cluster.createQueue("piped.fifo", 0);
        CreatePipeRequest.Builder toQueue = PipeCluster.ofStream(STREAM);
        toQueue.getPipeBuilder().setPipeName("to-queue").setQueueName("piped.fifo");
        cluster.call(ConsumerGroupServiceGrpc.getCreatePipeMethod(), toQueue.build());
        CreateStreamQueueRequest.Builder onStream =
                CreateStreamQueueRequest.newBuilder().setQueueName("on-stream");
        onStream.addStreamConfigurationListBuilder().setStreamArn(STREAM_ARN);
        cluster.call(StreamQueueServiceGrpc.getCreateQueueMethod(), onStream.build());
        CreateDeliveryStreamRequest.Builder files = deliveryStream("files", STREAM_ARN);
        files.getExtendedS3DestinationConfigurationBuilder()
                .setBucketArn("arn:aws:s3:::lake")
                .setRoleArn("arn:aws:iam::000000000000:role/r")
                .getBufferingHintsBuilder()
                .setSizeInMBs(1)
                .setIntervalInSeconds(1);
        cluster.call(FirehoseServiceGrpc.getCreateDeliveryStreamMethod(), files.build());
        cluster.createStream("good");
        CreateDeliveryStreamRequest.Builder posts = deliveryStream("posts", STREAM_ARN.replace("/s", "/good"));
        var endpoint = posts.getHttpEndpointDestinationConfigurationBuilder();
        endpoint.getEndpointConfigurationBuilder().setUrl("https://of-firehose/");
        endpoint.getBufferingHintsBuilder().setSizeInMBs(1).setIntervalInSeconds(1);
        endpoint.getRetryOptionsBuilder().setDurationInSeconds(7_200);
        endpoint.getS3ConfigurationBuilder()
                .setBucketArn("arn:aws:s3:::lake")
                .setRoleArn("arn:aws:iam::000000000000:role/r");
        cluster.call(FirehoseServiceGrpc.getCreateDeliveryStreamMethod(), posts.build());
    }

    static CreateDeliveryStreamRequest.Builder deliveryStream(String name, String streamArn) {
        var request = CreateDeliveryStreamRequest.newBuilder()
                .setDeliveryStreamName(name)
                .setDeliveryStreamType("KinesisStreamAsSource");
        request.getKinesisStreamSourceConfigurationBuilder()
                .setKinesisStreamArn(streamArn)
                .setRoleArn("arn:aws:iam::000000000000:role/r");
        return request;
    }

    record Result(int kills, long endMillis, List<Integer> calls) {}

    Result runWithFaults() {
        cluster.beforeStep = node -> {
            if (random.below(1_500) == 0) {
                kills++;
                cluster.kill(node);
            }
        };
        cluster.failingPutsPercent = 20;
        Runnable heal = cluster.router.beginFaults();
        for (int round = 0; round < 40; round++) {
            produce(1 + random.below(6), random.percent(5));
            disturb();
            cluster.pass(random.below(1_500));
        }
        heal.run();
        cluster.beforeStep = node -> {};
        cluster.failingPutsPercent = 0;
        cluster.remote.outage = SimulatedRemote.Outage.NONE;
        HANDLERS.forEach(name -> cluster.handler(name).outage = SimulatedHandler.Outage.NONE);
        check();
        return new Result(
                kills,
                cluster.router.tasks.nowMillis(),
                HANDLERS.stream().map(name -> cluster.handler(name).calls).toList());
    }

    /** Kills one node before so many steps that follow a first batch of work. Returns false if that took fewer. */
    boolean runWithKillAt(int step) {
        cluster.pass(3_000);
        cluster.beforeStep = node -> {
            if (++steps == step) {
                cluster.kill(node);
            }
        };
        produce(6, false);
        cluster.passUntil(this::isDone, 60_000);
        boolean killed = steps >= step;
        steps = step;
        check();
        assertThat(cluster.handler("of-queue").openMax).as("calls at once").isLessThanOrEqualTo(CONCURRENCY);
        return killed;
    }

    private void produce(int count, boolean withBad) {
        List<String> texts = IntStream.range(0, count)
                .mapToObj(i -> (withBad && i == 0 ? "bad " : "good ") + (sent.size() + i) + " k" + random.below(4))
                .toList();
        sent.addAll(texts);
        cluster.send("q", texts);
        cluster.send("q.fifo", texts);
        LINKED.forEach(suffix -> cluster.send("out" + suffix, texts));
        cluster.put(STREAM, texts);
        cluster.put("good", good(texts));
    }

    private void disturb() {
        if (random.percent(5)) {
            cluster.restart(random.below(3));
        }
        cluster.remote.outage =
                random.percent(60) ? SimulatedRemote.Outage.NONE : random.one(List.of(SimulatedRemote.Outage.values()));
        if (random.percent(50)) {
            cluster.handler(random.one(HANDLERS)).outage = random.percent(60)
                    ? SimulatedHandler.Outage.NONE
                    : random.one(List.of(SimulatedHandler.Outage.values()));
        }
    }

    private boolean isDone() {
        return cluster.stored("q").isEmpty()
                && cluster.stored("q.fifo").isEmpty()
                && LINKED.stream()
                        .allMatch(suffix -> cluster.stored("out" + suffix).isEmpty()
                                && cluster.stored("far" + suffix).isEmpty())
                && cluster.stored("piped.fifo").size() >= sent.size()
                && cluster.references().size() >= sent.size()
                && lines().size() >= sent.size()
                && handledOrDead("of-stream", "dead-records").containsAll(sent)
                && cluster.handler("of-firehose").processed.containsAll(good(sent));
    }

    private void check() {
        int dead;
        do {
            dead = cluster.stored("dead-records").size();
        } while (!cluster.passUntil(this::isDone, PATIENCE_MILLIS)
                && cluster.stored("dead-records").size() > dead);
        // Whatever would be delivered twice gets the time for it.
        cluster.pass(3_000);
        checkHandler("of-queue", "dead-q");
        checkHandler("of-fifo", "dead-q.fifo");
        checkHandler("of-stream", "dead-records");
        assertThat(byKey(cluster.handler("of-fifo").processed))
                .as("order of message groups")
                .isEqualTo(byKey(good(sent)));
        assertThat(byKey(cluster.handler("of-stream").processed))
                .as("order of partition keys")
                .isEqualTo(byKey(good(sent)));
        assertThat(byKey(cluster.stored("piped.fifo")))
                .as("once in the queue, in order")
                .isEqualTo(byKey(sent));
        assertThat(cluster.references())
                .as("one reference for each record")
                .hasSameSizeAs(sent)
                .doesNotHaveDuplicates();
        assertThat(lines()).as("in exactly one object").containsExactlyInAnyOrderElementsOf(sent);
        assertThat(cluster.handler("of-firehose").processed)
                .as("at the endpoint")
                .containsAll(good(sent));
        assertThat(cluster.stored("in")).as("once through the links").containsExactlyInAnyOrderElementsOf(sent);
        assertThat(byKey(cluster.stored("in.fifo")))
                .as("in order through the links")
                .isEqualTo(byKey(sent));
        assertThat(cluster.pipes()).as("paused by ordinary kills").noneMatch(Pipe::paused);
    }

    private void checkHandler(String handler, String deadLetters) {
        assertThat(cluster.handler(handler).processed)
                .as("at least once, " + handler)
                .containsAll(good(sent));
        assertThat(Set.copyOf(cluster.stored(deadLetters)))
                .as("only bad ones are dead, " + handler)
                .isEqualTo(Sets.difference(Set.copyOf(sent), Set.copyOf(good(sent))));
    }

    private Set<String> handledOrDead(String handler, String deadLetters) {
        return Sets.union(cluster.handler(handler).processed, Set.copyOf(cluster.stored(deadLetters)));
    }

    private List<String> lines() {
        return cluster.objects.values().stream().flatMap(String::lines).toList();
    }

    private static List<String> good(List<String> texts) {
        return texts.stream().filter(text -> text.startsWith("good")).toList();
    }

    private static Map<String, List<String>> byKey(Collection<String> texts) {
        return texts.stream().collect(Collectors.groupingBy(PipeCluster::keyOf));
    }
}
