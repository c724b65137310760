package io.sluice.cluster.clients;

import static io.sluice.cluster.clients.BehaviourRun.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.client.OutgoingRecord;
import io.sluice.client.ReceiveOptions;
import io.sluice.client.SluiceClient;
import io.sluice.client.StartPosition;
import io.sluice.client.StreamReader;
import io.sluice.cluster.clients.BehaviourRun.Program;
import io.sluice.cluster.harness.ClusterExtension;
import io.sluice.cluster.harness.ClusterPlan;
import io.sluice.cluster.harness.Topics;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The behaviour that {@code clients.md} promises: each scenario runs against all four clients at once. */
@Tag("tools")
final class ClientBehaviourTest {
    private static final List<String> LANGUAGES = List.of("PYTHON", "GO", "TYPESCRIPT", BehaviourRun.JAVA);
    private static final String REFUSED = "EarlierMessageFailed";

    @RegisterExtension
    static final ClusterExtension CLUSTER = ClusterExtension.of(ClusterPlan::ofOne);

    @AutoClose
    private final SluiceClient client = CLUSTER.get().client();

    @AutoClose("shutdownNow")
    private final ExecutorService threads = Executors.newCachedThreadPool();

    private interface Scenario {
        void play(BehaviourRun run) throws Exception;
    }

    @TestFactory
    Stream<DynamicTest> anOutageBeyondTheTimeoutStopsAMessageGroupUntilItIsResumed() {
        return inAllLanguages(run -> {
            String queue = run.createQueue(true, 3);
            run.setTimeoutSeconds(4);
            run.link.cut();
            Program sender = run.start("send", queue);
            sender.tell(String.join(" ", numbers(300)));
            assertThat(sender.awaitSaid("outcomes", 1).get(0)).doesNotContain("ok");
            run.link.heal();
            sender.tell("late");
            assertThat(sender.awaitSaid("outcomes", 2).get(1)).isEqualTo(REFUSED);

            sender.tell("resume");
            sender.tell(String.join(" ", numbers(300)));

            assertThat(sender.awaitSaid("flushed", 3)).containsExactly("failed", "failed", "ok");
            assertThat(run.drain(queue)).isEqualTo(numbers(300));
        });
    }

    @TestFactory
    Stream<DynamicTest> nothingOvertakesARefusedMessageInItsBatch() {
        return inAllLanguages(run -> {
            String queue = run.createQueue(true, 3);
            run.client.queues().setAttributes(queue, Map.of("MaximumMessageSize", "1024"));
            Program sender = run.start("send", queue);

            sender.tell("a b " + "c".repeat(2_000) + " d e");

            assertThat(sender.awaitSaid("outcomes", 1))
                    .containsExactly("ok ok InvalidParameterValue " + REFUSED + " " + REFUSED);
            assertThat(run.drain(queue)).containsExactly("a", "b");
        });
    }

    @TestFactory
    Stream<DynamicTest> silentConnectionsAreReplaced() {
        return inAllLanguages(run -> {
            String queue = run.createQueue(false, 10);
            Program caller = run.start("call", queue);
            Program worker = run.start("work", queue, 1, 0);
            caller.tell("before");
            worker.awaitSaid("end", 1);

            run.link.silenceConnections();
            caller.tell("after");

            assertThat(caller.awaitSaid("called", 2)).containsOnly("ok");
            await().atMost(PATIENCE).until(() -> worker.said("end").contains("after"));
        });
    }

    @TestFactory
    Stream<DynamicTest> aBrokenConnectionTakesNoMessageFromItsHandler() {
        return inAllLanguages(run -> {
            String queue = run.createQueue(false, 10);
            run.send(queue, List.of("hang"));
            Program worker = run.start("work", queue, 2, 0);
            worker.awaitSaid("begin", 1);

            run.link.closeConnections();
            assertThat(run.client.queues().receive(queue, ReceiveOptions.upTo(1).withWait(Duration.ofSeconds(8))))
                    .isEmpty();
            run.send(queue, List.of("next"));

            worker.awaitSaid("end", 1);
            assertThat(worker.said("begin")).containsExactly("hang", "next");
            assertThat(worker.said("cancelled")).isEmpty();
        });
    }

    @TestFactory
    Stream<DynamicTest> aLargeRecordCrossesASlowLink() {
        return inAllLanguages(run -> {
            String stream = run.createStream(1);
            run.client.streams().put(stream, OutgoingRecord.of("large", "x".repeat(900_000)));
            run.link.slowDown(130_000);

            assertThat(run.start("member", stream, 0).awaitSaid("record", 1)).contains("large");
        });
    }

    @TestFactory
    Stream<DynamicTest> throttledRecordsAreStoredOnceAndInOrder() {
        return inAllLanguages(run -> {
            String stream = run.createStream(1);
            run.client.streams().setRateLimits(stream, true);

            assertThat(run.start("put", stream, 4_000).awaitExit()).isZero();

            StreamReader reader = run.client.streams().read(stream, StartPosition.oldest());
            List<String> stored = new ArrayList<>();
            await().atMost(PATIENCE).until(() -> {
                reader.poll(10_000).forEach(record -> stored.add(record.text()));
                return stored.size() >= 4_000;
            });
            assertThat(stored).isEqualTo(numbers(4_000));
        });
    }

    /** One batch of each shard takes longer than the ten seconds of a hand-over. */
    @TestFactory
    Stream<DynamicTest> aHandOverRepeatsNothing() {
        return inAllLanguages(run -> {
            String stream = run.createStream(32);
            run.client
                    .streams()
                    .putAll(
                            stream,
                            numbers(500).stream()
                                    .map(key -> OutgoingRecord.of(key, "x"))
                                    .toList());
            Program first = run.start("member", stream, run.isJava() ? 50 : 250);
            first.awaitSaid("record", 4);

            Program second = run.start("member", stream, 0);
            second.awaitSaid("record", 100);
            first.stop();

            second.awaitSaid("record", 500 - first.said("record").size());
            assertThat(Stream.concat(first.said("record").stream(), second.said("record").stream()))
                    .containsExactlyInAnyOrderElementsOf(numbers(500));
        });
    }

    @TestFactory
    Stream<DynamicTest> aMemberSendsARecordToTheDeadLetters() {
        return inAllLanguages(run -> {
            String stream = run.createStream(1);
            run.client
                    .streams()
                    .putAll(
                            stream,
                            Stream.of("a", "fail", "fail", "b")
                                    .map(key -> OutgoingRecord.of(key, key))
                                    .toList());

            Program member = run.start("member", stream, 0);

            assertThat(member.awaitSaid("record", 2)).containsExactly("a", "b");
            await().atMost(PATIENCE)
                    .until(() -> run.client
                                    .consumerGroups()
                                    .describe(stream, "readers")
                                    .lagRecords()
                            == 0);
            assertThat(Topics.drain(run.client, stream))
                    .hasSize(2)
                    .allSatisfy(letter -> assertThat(letter.attributes().get("FailureReason"))
                            .asString()
                            .contains("card declined"));
        });
    }

    @TestFactory
    Stream<DynamicTest> onlyMessagesWhoseHandlersFailBecomeDeadLetters() {
        return inAllLanguages(run -> {
            String queue = run.createQueue(true, 2);
            List<String> bodies = new ArrayList<>(numbers(60));
            bodies.addAll(20, List.of("fail", "panic", "hang"));
            run.send(queue, bodies);

            Program worker = run.start("work", queue, 4, 2);

            assertThat(worker.awaitSaid("end", 60)).isEqualTo(numbers(60));
            assertThat(worker.said("cancelled")).hasSize(2);
            assertThat(run.drain("dead-" + queue)).containsExactly("fail", "panic", "hang");
        });
    }

    @TestFactory
    Stream<DynamicTest> outputsAreSentOnceWhileConnectionsBreak() {
        return inAllLanguages(run -> {
            String queue = run.createQueue(false, 100);
            String out = createTargets(queue);
            run.send(
                    queue,
                    numbers(600).stream()
                            .map(text -> "output " + out + " " + text)
                            .toList());
            Program worker = run.start("work", queue, 4, 0);

            for (int count : List.of(20, 200, 400)) {
                worker.awaitSaid("end", count);
                run.link.closeConnections();
            }

            await().atMost(PATIENCE).until(() -> run.isEmpty(queue));
            assertOutputs(run, out, numbers(600));
        });
    }

    @TestFactory
    Stream<DynamicTest> aRefusedOutputIsAFailureAndARejectionNeedsOneAttempt() {
        return inAllLanguages(run -> {
            String queue = run.createQueue(true, 2);
            String out = createTargets(queue);
            client.topics().createTopic("no-queue-" + out);
            String refused = "output no-queue-" + out + " b";
            run.send(queue, List.of("output " + out + " a", refused, "reject", "output " + out + " c"));

            Program worker = run.start("work", queue, 4, 0);

            await().atMost(PATIENCE).until(() -> run.isEmpty(queue) && run.visible("dead-" + queue) == 2);
            assertOutputs(run, out, List.of("a", "c"));
            assertThat(worker.said("begin"))
                    .containsExactly("output " + out + " a", refused, refused, "reject", "output " + out + " c");
            assertThat(Topics.drain(client, "dead-" + queue))
                    .extracting(dead -> Objects.requireNonNull(dead.deadLetter())
                            .failedReceives()
                            .getLast()
                            .reason())
                    .satisfiesExactly(
                            reason -> assertThat(reason).contains("Output 2 for no-queue-", "does not exist"),
                            reason -> assertThat(reason).isEqualTo("no such card"));
        });
    }

    @TestFactory
    Stream<DynamicTest> aReusedKeyOfAPublishFailsAlone() {
        return inAllLanguages(run -> {
            String out = createTargets(run.createQueue(false, 1));
            Program publisher = run.start("publish", out);

            publisher.tell("k1=a");
            publisher.tell("k2=b k3=c k1=other k1=a k4=d");

            assertThat(publisher.awaitSaid("outcomes", 2))
                    .containsExactly("ok", "ok ok IdempotentParameterMismatch replayed ok");
            assertThat(Topics.bodies(client, out, "events-" + out)).containsExactlyInAnyOrder("a", "b", "c", "d");
        });
    }

    /** Returns the name of a new queue and of a new topic, to which the queue {@code events-NAME} subscribes. */
    private String createTargets(String source) {
        String name = "out-" + source.replace('.', '-');
        client.queues().createQueue(name);
        client.queues().createQueue("events-" + name);
        client.topics().createTopic(name);
        client.topics().subscribe(name, "events-" + name, Map.of("RawMessageDelivery", "true"));
        return name;
    }

    private void assertOutputs(BehaviourRun run, String target, List<String> bodies) {
        for (String queue : List.of(target, "events-" + target)) {
            await().atMost(PATIENCE).until(() -> run.visible(queue) >= bodies.size());
            assertThat(run.drain(queue)).containsExactlyInAnyOrderElementsOf(bodies);
        }
    }

    @TestFactory
    Stream<DynamicTest> aMessageThatEndsTheProcessTakesNoOtherWithIt() {
        return inAllLanguages(run -> {
            String queue = run.createQueue(true, 4);
            run.send(
                    queue,
                    Stream.concat(Stream.of("exit"), numbers(20).stream()).toList());
            for (int attempt = 0; attempt < 4; attempt++) {
                assertThat(run.start("work", queue, 1, 0).awaitExit()).isEqualTo(3);
            }

            assertThat(run.start("work", queue, 1, 0).awaitSaid("end", 20)).isEqualTo(numbers(20));
        });
    }

    @TestFactory
    Stream<DynamicTest> aHangingHandlerHoldsUpNoOtherMessageAndLearnsOfAStop() {
        return inAllLanguages(run -> {
            String queue = run.createQueue(false, 10);
            run.send(
                    queue,
                    Stream.concat(Stream.of("hang"), numbers(30).stream()).toList());
            Program worker = run.start("work", queue, 2, 0);
            worker.awaitSaid("end", 30);

            worker.stop();

            assertThat(worker.said("cancelled")).hasSize(1);
            await().atMost(PATIENCE).until(() -> run.visible(queue) == 1);
        });
    }

    @TestFactory
    Stream<DynamicTest> aHandlerLearnsThatItsLeaseIsLost() {
        return inAllLanguages(run -> {
            String queue = run.createQueue(false, 10);
            run.send(queue, List.of("hang"));
            Program worker = run.start("work", queue, 1, 0);
            worker.awaitSaid("begin", 1);

            run.link.cut();
            await().atMost(PATIENCE).until(() -> run.drain(queue), List.of("hang")::equals);
            run.link.heal();

            worker.awaitSaid("cancelled", 1);
        });
    }

    @TestFactory
    Stream<DynamicTest> aStopAtAnyMomentRepeatsNothingAndUsesUpNoAttempt() {
        return inAllLanguages(run -> {
            String queue = run.createQueue(false, 1);
            run.send(queue, numbers(4_000));
            List<String> handled = new ArrayList<>();

            for (int count : List.of(0, 1, 20, 100)) {
                Program worker = run.start("work", queue, 2, 0);
                worker.awaitSaid("end", Math.min(count, run.visible(queue)));
                worker.stop();
                handled.addAll(worker.said("end"));
                await().atMost(PATIENCE).until(() -> run.inFlight(queue) == 0);
            }
            Program last = run.start("work", queue, 8, 0);
            await().atMost(PATIENCE).until(() -> run.isEmpty(queue));
            last.stop();

            handled.addAll(last.said("end"));
            assertThat(run.drain("dead-" + queue)).isEmpty();
            assertThat(handled).hasSize(4_000).doesNotHaveDuplicates();
        });
    }

    /** The outage has no end, and calls would be repeated for longer than the test waits. */
    @TestFactory
    Stream<DynamicTest> aStopDoesNotWaitForTheEndOfAnOutage() {
        return inAllLanguages(run -> {
            String queue = run.createQueue(false, 10);
            run.send(queue, List.of("hang"));
            run.setTimeoutSeconds(100);
            Program worker = run.start("work", queue, 1, 0);
            worker.awaitSaid("begin", 1);

            run.link.cut();

            worker.stop();
        });
    }

    private Stream<DynamicTest> inAllLanguages(Scenario scenario) {
        List<DynamicTest> tests = new ArrayList<>();
        for (String language : LANGUAGES) {
            Future<?> played = threads.submit(() -> play(language, scenario));
            tests.add(DynamicTest.dynamicTest(language, played::get));
        }
        return tests.stream();
    }

    private boolean play(String language, Scenario scenario) throws IOException {
        try (BehaviourRun run = new BehaviourRun(CLUSTER.get(), client, language)) {
            try {
                scenario.play(run);
            } catch (Exception | AssertionError e) {
                throw new AssertionError(e + "\n" + run.describe(), e);
            }
        }
        return true;
    }

    private static List<String> numbers(int count) {
        return IntStream.range(0, count).mapToObj(Integer::toString).toList();
    }
}
