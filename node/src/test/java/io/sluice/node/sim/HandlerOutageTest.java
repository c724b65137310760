package io.sluice.node.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** How the real pipes treat a handler in trouble, in simulated time. Each message has three attempts. */
final class HandlerOutageTest {
    private static final int MESSAGES = 2_000;
    private static final int CONCURRENCY = 8;

    private final PipeCluster cluster = new PipeCluster(1);
    private final SimulatedHandler handler = cluster.handler("work");

    enum Source {
        QUEUE,
        QUEUE_IN_BATCHES,
        FIFO_QUEUE,
        STREAM
    }

    /** Each outage with batches, which show the most, and the other sources with a quick and a slow one. */
    static Stream<Arguments> outages() {
        Set<SimulatedHandler.Outage> forAll =
                Set.of(SimulatedHandler.Outage.ANSWERS_500, SimulatedHandler.Outage.HANGS);
        return Stream.of(SimulatedHandler.Outage.values())
                .filter(outage -> outage != SimulatedHandler.Outage.NONE)
                .flatMap(outage -> Stream.of(Source.values())
                        .filter(source -> source == Source.QUEUE_IN_BATCHES || forAll.contains(outage))
                        .map(source -> Arguments.of(outage, source)));
    }

    @ParameterizedTest
    @MethodSource("outages")
    void fiveMinutesAwayCostOnlyTrialCalls(SimulatedHandler.Outage outage, Source source) {
        handler.outage = outage;
        String deadLetters = begin(source, texts(500, number -> false));

        cluster.pass(300_000);
        int calls = handler.calls;
        handler.outage = SimulatedHandler.Outage.NONE;
        cluster.pass(45_000);

        assertThat(calls).as("calls during the outage").isLessThan(450);
        assertThat(cluster.stored(deadLetters)).hasSizeLessThanOrEqualTo(25);
        assertThat(handler.processed).as("45 s after its return").hasSizeGreaterThan(400);
    }

    @ParameterizedTest
    @EnumSource
    void exactlyTheBadMessagesBecomeDeadLetters(Source source) {
        List<String> texts = texts(MESSAGES, number -> cluster.router.random.percent(5));
        List<String> bad = texts.stream().filter(text -> text.startsWith("bad")).toList();
        String deadLetters = begin(source, texts);

        cluster.passUntil(() -> cluster.stored(deadLetters).size() + handler.processed.size() >= MESSAGES, 180_000);

        assertThat(cluster.stored(deadLetters)).containsExactlyInAnyOrderElementsOf(bad);
        assertThat(handler.processed).hasSize(MESSAGES - bad.size());
    }

    @Test
    void badMessagesAmongGoodOnesSlowNothing() {
        HandlerOutageTest allGood = new HandlerOutageTest();
        allGood.begin(Source.QUEUE, texts(MESSAGES, number -> false));
        begin(Source.QUEUE, texts(MESSAGES, number -> number % 20 == 7));

        allGood.cluster.pass(15_000);
        cluster.pass(15_000);

        assertThat(handler.calls).isGreaterThanOrEqualTo(allGood.handler.calls).isLessThan(MESSAGES);
    }

    @Test
    void aBrokenUrlBesideAWorkingOneMakesNoDeadLetters() {
        cluster.handler("broken").outage = SimulatedHandler.Outage.THROWS;
        cluster.createQueue("q", 3);
        cluster.send("q", texts(300, number -> false));
        cluster.createPipe(
                PipeCluster.ofQueue("q"),
                "work",
                pipe -> pipe.addUrls("http://broken/").setFormat("lambda").setBatchSize(1));

        cluster.pass(60_000);

        assertThat(handler.processed).hasSize(300);
    }

    @Test
    void badMessagesWithoutAnyGoodOneStillBecomeDeadLetters() {
        String deadLetters = begin(Source.QUEUE, texts(10, number -> true));

        cluster.pass(30_000);

        assertThat(cluster.stored(deadLetters)).hasSize(10);
    }

    @ParameterizedTest
    @EnumSource(names = {"QUEUE", "QUEUE_IN_BATCHES", "FIFO_QUEUE"})
    void goodMessagesGetPastARunOfBadOnes(Source source) {
        begin(
                source,
                IntStream.range(0, 150)
                        .mapToObj(number -> number < 50 ? "bad " + number + " k" + number : "good " + number + " k")
                        .toList());

        cluster.pass(40_000);

        assertThat(handler.processed).hasSize(100);
    }

    @ParameterizedTest
    @EnumSource(names = {"ANSWERS_500", "HANGS"})
    void aHandlerThatDegradesAndThenDiesKeepsItsBacklog(SimulatedHandler.Outage outage) {
        handler.unlucky = text -> text.hashCode() % 2 == 0;
        String deadLetters = begin(Source.QUEUE, texts(400, number -> false));
        cluster.passUntil(() -> handler.processed.size() >= 190, 60_000);
        handler.outage = outage;
        int calls = handler.calls;

        cluster.pass(120_000);

        assertThat(handler.calls - calls).isLessThan(outage == SimulatedHandler.Outage.HANGS ? 3 * CONCURRENCY : 300);
        assertThat(cluster.stored(deadLetters)).hasSizeLessThan(20);
    }

    /** Without new messages, only another status tells an outage from the retries of bad ones. */
    @ParameterizedTest
    @CsvSource({"ANSWERS_504, 0", "ANSWERS_500, 12"})
    void messagesThatWereTakenForBadAreDoubtedAgainInAnOutage(SimulatedHandler.Outage outage, int newMessages) {
        Set<String> tried = new HashSet<>();
        handler.unlucky = text -> tried.add(text) && tried.size() % 8 == 0;
        cluster.createQueue("q", 3, 60);
        cluster.send("q", texts(800, number -> false));
        cluster.createPipe(PipeCluster.ofQueue("q"), "work", pipe -> pipe.setConcurrency(CONCURRENCY));
        cluster.passUntil(() -> tried.size() == 800, 50_000);
        handler.outage = outage;
        cluster.send(
                "q",
                IntStream.range(0, newMessages)
                        .mapToObj(number -> "new " + number)
                        .toList());

        cluster.pass(200_000);

        assertThat(cluster.stored("dead-q")).as("of 100").hasSizeLessThan(25);
    }

    @ParameterizedTest
    @CsvSource({"QUEUE, 50", "QUEUE, 90", "QUEUE_IN_BATCHES, 90"})
    void aPartialOutageCostsFewMessages(Source source, int failingPercent) {
        handler.namesFailures = source == Source.QUEUE_IN_BATCHES;
        handler.triesAllItems = true;
        handler.unlucky = text -> cluster.router.random.percent(failingPercent);
        String deadLetters = begin(source, texts(1_000, number -> false));
        cluster.pass(120_000);
        handler.unlucky = text -> false;

        cluster.pass(50_000);

        assertThat(handler.processed)
                .hasSizeGreaterThanOrEqualTo(990)
                .hasSize(1_000 - cluster.stored(deadLetters).size());
    }

    @ParameterizedTest
    @CsvSource({"QUEUE_IN_BATCHES, 0", "QUEUE, 16"})
    void halfOfTheCallsMayFailAlsoAfterALongOutage(Source source, int outageMinutes) {
        String deadLetters = begin(source, texts(1_000, number -> false));
        handler.outage = SimulatedHandler.Outage.ANSWERS_504;
        cluster.pass(Duration.ofMinutes(outageMinutes).toMillis());
        handler.outage = SimulatedHandler.Outage.NONE;
        handler.failsCall = () -> cluster.router.random.percent(50);

        cluster.pass(120_000);

        assertThat(cluster.stored(deadLetters)).hasSizeLessThanOrEqualTo(15);
        assertThat(handler.processed).hasSizeGreaterThan(500);
    }

    @Test
    void aFunctionThatThrowsForMostMessagesKeepsMostOfThem() {
        handler.unlucky = text -> text.hashCode() % 10 != 0;
        String deadLetters = begin(Source.QUEUE_IN_BATCHES, texts(1_000, number -> false));

        cluster.pass(300_000);

        assertThat(cluster.stored(deadLetters)).hasSizeLessThan(30);
    }

    @Test
    void anErrorIsForgottenWhenNothingFailsAnyMore() {
        begin(Source.QUEUE, texts(1, number -> true));
        cluster.pass(60_000);
        assertThat(cluster.pipes().get(0).lastError()).contains("500");

        cluster.pass(360_000);

        assertThat(cluster.pipes().get(0).lastError()).isEmpty();
    }

    @Test
    void manyBadMessagesAreQuickIfTheHandlerAnswers422() {
        handler.statusOfBadItems = 422;
        String deadLetters = begin(Source.QUEUE, texts(200, number -> true));

        cluster.pass(30_000);

        assertThat(cluster.stored(deadLetters)).hasSize(200);
    }

    @ParameterizedTest
    @CsvSource({"60000, 60000", "86400000, 300000"})
    void retryAfterPausesAUrlForUpToFiveMinutes(long askedMillis, long pauseMillis) {
        handler.outage = SimulatedHandler.Outage.ANSWERS_503;
        handler.retryAfterMillis = askedMillis;
        begin(Source.QUEUE, texts(100, number -> false));
        cluster.passUntil(() -> handler.calls > 0, 30_000);
        cluster.pass(1_000);
        handler.outage = SimulatedHandler.Outage.NONE;

        cluster.pass(pauseMillis - 5_000);
        assertThat(handler.processed).isEmpty();

        cluster.pass(30_000);
        assertThat(handler.processed).hasSize(100);
    }

    @ParameterizedTest
    @EnumSource(names = {"QUEUE_IN_BATCHES", "STREAM"})
    void aMessageThatIsRefusedForFifteenMinutesUsesUpItsAttempts(Source source) {
        handler.statusOfBadItems = 429;
        List<String> texts = texts(20, number -> number == 3);
        String deadLetters = begin(source, texts);

        cluster.pass(Duration.ofMinutes(14).toMillis());
        assertThat(cluster.stored(deadLetters)).isEmpty();

        cluster.passUntil(
                () -> handler.processed.size() == 19
                        && !cluster.stored(deadLetters).isEmpty(),
                Duration.ofMinutes(15).toMillis());
        assertThat(cluster.stored(deadLetters)).containsExactly(texts.get(3));
        assertThat(handler.processed).hasSize(19);
    }

    private static List<String> texts(int count, IntPredicate bad) {
        return IntStream.range(0, count)
                .mapToObj(number -> (bad.test(number) ? "bad " : "good ") + number + " k" + number % 50)
                .toList();
    }

    /** Returns the name of the dead-letter queue. */
    private String begin(Source source, List<String> texts) {
        String name = source == Source.FIFO_QUEUE ? "q.fifo" : "q";
        cluster.createQueue(name, 3);
        if (source == Source.STREAM) {
            cluster.createStream("s");
            cluster.put("s", texts);
            cluster.createPipe(
                    PipeCluster.ofStream("s"),
                    "work",
                    pipe -> pipe.setConcurrency(CONCURRENCY)
                            .setTimeoutSeconds(10)
                            .setMaxAttempts(3)
                            .setDeadLetterQueue("dead-q"));
        } else {
            cluster.send(name, texts);
            cluster.createPipe(
                    PipeCluster.ofQueue(name),
                    "work",
                    pipe -> pipe.setConcurrency(CONCURRENCY)
                            .setTimeoutSeconds(10)
                            .setFormat(source == Source.QUEUE ? "plain" : "lambda"));
        }
        return "dead-" + name;
    }
}
