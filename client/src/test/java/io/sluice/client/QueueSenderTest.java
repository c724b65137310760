package io.sluice.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.sluice.client.fake.FakeCluster;
import io.sluice.client.fake.FakeNode.Mood;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
final class QueueSenderTest {
    private FakeCluster cluster;
    private SluiceClient client;

    @BeforeEach
    void start() throws IOException {
        cluster = FakeCluster.start(1);
        client = SluiceClient.builder(cluster.addresses()).build();
        client.queues().createQueue("q");
    }

    @AfterEach
    void stop() {
        client.close();
        cluster.close();
    }

    @Test
    void sendsEverythingInBatchesOfAHundredAtMost() {
        List<CompletableFuture<SentMessage>> futures = new ArrayList<>();

        try (QueueSender sender = sender(1, 2000)) {
            for (int i = 0; i < 500; i++) {
                futures.add(sender.send(OutgoingMessage.of("m" + i)));
            }
        }

        assertThat(futures).allMatch(CompletableFuture::isDone);
        assertThat(futures.stream().map(future -> future.join().messageId()).distinct())
                .hasSize(500);
        assertThat(cluster.size("q")).isEqualTo(500);
        assertThat(cluster.batchSizes()).allMatch(size -> size <= 100).anyMatch(size -> size == 100);
    }

    @Test
    void fullBatchesDoNotWaitForSlowAnswers() {
        try (QueueSender sender = sender(64, 2000)) {
            sender.send(OutgoingMessage.of("first")).join();
            sendWhilePaused(sender, 8 + 205, 8 + 2);
        }

        assertThat(cluster.batchSizes()).containsExactlyInAnyOrder(1, 1, 1, 1, 1, 1, 1, 1, 1, 100, 100, 5);
    }

    @Test
    void whatGathersBeforeTheFirstAnswerIsSentInLargeBatches() {
        try (QueueSender sender = sender(64, 2000)) {
            sendWhilePaused(sender, 8 + 205, 8);
        }

        assertThat(cluster.batchSizes()).containsExactlyInAnyOrder(1, 1, 1, 1, 1, 1, 1, 1, 100, 100, 5);
    }

    private void sendWhilePaused(QueueSender sender, int messages, int callsAwaited) {
        cluster.node(1).mood(Mood.PAUSED);
        long callsBefore = calls();
        for (int i = 0; i < messages; i++) {
            CompletableFuture<SentMessage> unused = sender.send(OutgoingMessage.of("m" + i));
        }
        while (calls() - callsBefore < callsAwaited) {
            assertThat(sender.flush(Duration.ofMillis(10))).isFalse();
        }
        cluster.node(1).mood(Mood.WELL);
    }

    @Test
    void keepsBatchesWithinAMebibyte() {
        String large = "x".repeat(400 << 10);

        try (QueueSender sender = sender(1, 100)) {
            for (int i = 0; i < 9; i++) {
                CompletableFuture<SentMessage> unused = sender.send(OutgoingMessage.of(large));
            }
        }

        assertThat(cluster.size("q")).isEqualTo(9);
        assertThat(cluster.batchSizes()).allMatch(size -> size <= 2).contains(2);
    }

    @Test
    void traceHeadersCountTowardsThatMebibyte() {
        Map<String, MessageAttribute> trace = Map.of("AWSTraceHeader", MessageAttribute.text("x".repeat(400 << 10)));

        try (QueueSender sender = sender(1, 100)) {
            cluster.node(1).mood(Mood.PAUSED);
            for (int i = 0; i < 5; i++) {
                CompletableFuture<SentMessage> unused =
                        sender.send(new OutgoingMessage("m", null, Map.of(), trace, "", "", null, null, null));
            }
            cluster.node(1).mood(Mood.WELL);
        }

        assertThat(cluster.batchSizes()).containsExactly(1, 2, 2);
    }

    @Test
    void aMessageThatFillsABatchGoesAlone() {
        try (QueueSender sender = sender(1, 100)) {
            CompletableFuture<SentMessage> one = sender.send(OutgoingMessage.of("x".repeat(1 << 20)));
            CompletableFuture<SentMessage> two = sender.send(OutgoingMessage.of("y"));
            one.join();
            two.join();
        }

        assertThat(cluster.batchSizes()).containsExactly(1, 1);
    }

    @Test
    void failsOnlyTheMessageThatFailed() {
        try (QueueSender sender = sender(1, 100)) {
            CompletableFuture<SentMessage> good = sender.send(OutgoingMessage.of("good"));
            CompletableFuture<SentMessage> bad = sender.send(OutgoingMessage.of("poison"));
            CompletableFuture<SentMessage> alsoGood = sender.send(OutgoingMessage.of("good"));

            assertThatThrownBy(bad::join).hasCauseInstanceOf(SluiceException.Rejected.class);
            assertThat(good.join().messageId()).isNotEmpty();
            assertThat(alsoGood.join().messageId()).isNotEmpty();
            assertFlushFails(sender);
        }
    }

    @Test
    void aMessageThatMakesItsBatchInvalidFailsAlone() {
        client.queues().createQueue("q.fifo", Map.of("FifoQueue", "true"), Map.of());
        List<CompletableFuture<SentMessage>> futures = new ArrayList<>();

        try (QueueSender sender = QueueSender.open(client.queues(), "q.fifo", QueueSender.Limits.inOrder())) {
            for (int i = 0; i < 30; i++) {
                futures.add(sender.send(
                        OutgoingMessage.of("m").withDeduplicationId("d" + i).withGroup(i == 17 ? "" : "g")));
            }
            assertFlushFails(sender);
        }

        assertThat(futures)
                .filteredOn(CompletableFuture::isCompletedExceptionally)
                .containsExactly(futures.get(17));
        assertThat(cluster.size("q.fifo")).isEqualTo(29);
    }

    @Test
    void aFailureStopsItsMessageGroupUntilItIsResumed() {
        client.queues().createQueue("q.fifo", Map.of("FifoQueue", "true"), Map.of());
        OutgoingMessage good = OutgoingMessage.of("good").withGroup("g").withDeduplicationId("1");

        try (QueueSender sender = QueueSender.open(client.queues(), "q.fifo", QueueSender.Limits.defaults())) {
            CompletableFuture<SentMessage> bad =
                    sender.send(OutgoingMessage.of("poison").withGroup("g"));
            assertThatThrownBy(sender.send(good)::join).hasMessageContaining("until it is resumed");
            assertThatThrownBy(bad::join).hasCauseInstanceOf(SluiceException.Rejected.class);
            sender.send(good.withGroup("other").withDeduplicationId("2")).join();

            assertFlushFails(sender);
            sender.resume("g");

            sender.send(good).join();
        }
        assertThat(cluster.size("q.fifo")).isEqualTo(2);
    }

    @Test
    void messagesThatWaitBehindAFailedBatchGetNoTimeoutOfTheirOwn() {
        cluster.node(1).mood(Mood.PAUSED);
        long callsBefore = calls();
        try (SluiceClient hasty = SluiceClient.builder(cluster.addresses())
                        .callTimeout(Duration.ofSeconds(1))
                        .build();
                QueueSender sender = QueueSender.open(hasty.queues(), "q", QueueSender.Limits.inOrder())) {
            List<CompletableFuture<SentMessage>> futures = new ArrayList<>();
            for (int i = 0; i < 200; i++) {
                futures.add(sender.send(OutgoingMessage.of("m")));
            }

            assertFlushFails(sender);
            assertThat(futures).allMatch(CompletableFuture::isCompletedExceptionally);
        }
        assertThat(calls() - callsBefore).as("of 21 batches").isLessThan(10);
    }

    @ParameterizedTest
    @ValueSource(ints = {4, 64})
    void aMessageGroupHasOneBatchInFlightAndOthersPassIt(int batchesMax) {
        long callsBefore = calls();
        try (QueueSender sender = sender(batchesMax, 100)) {
            cluster.node(1).mood(Mood.PAUSED);
            for (String group : List.of("a", "a", "a", "b", "b", "a")) {
                var unused = sender.send(OutgoingMessage.of("m").withGroup(group));
            }
            await().until(() -> calls() - callsBefore >= 2);
            cluster.node(1).mood(Mood.WELL);
        }

        assertThat(cluster.size("q")).isEqualTo(6);
        assertThat(cluster.batchSizes())
                .as("the first of each, and then their followers")
                .hasSizeLessThanOrEqualTo(4);
    }

    @Test
    void aFlushFailsIfAMessageFailed() {
        try (QueueSender sender = QueueSender.open(client.queues(), "misspelt", QueueSender.Limits.defaults())) {
            var unused = sender.send(OutgoingMessage.of("m"));

            assertThatThrownBy(() -> sender.flush(Duration.ofSeconds(50))).isInstanceOf(SluiceException.Rejected.class);
        }
    }

    @Test
    void closingFailsIfAMessageFailedAndNoFlushHasSaidSo() {
        QueueSender sender = QueueSender.open(client.queues(), "q", QueueSender.Limits.defaults());
        assertThatThrownBy(sender.send(OutgoingMessage.of("poison"))::join).isInstanceOf(CompletionException.class);
        sender.send(OutgoingMessage.of("good")).join();

        assertThatThrownBy(sender::close).isInstanceOf(SluiceException.Rejected.class);
    }

    @Test
    void closingTheClientSendsWhatIsBuffered() {
        QueueSender sender = sender(1, 2000);
        for (int i = 0; i < 500; i++) {
            var unused = sender.send(OutgoingMessage.of("m"));
        }

        client.close();

        assertThat(cluster.size("q")).isEqualTo(500);
        assertThatThrownBy(() -> sender.send(OutgoingMessage.of("late"))).isInstanceOf(SluiceException.Closed.class);
    }

    @Test
    void closingTheClientFailsIfABufferedMessageFails() {
        cluster.node(1).mood(Mood.PAUSED);
        SluiceClient hasty = SluiceClient.builder(cluster.addresses())
                .callTimeout(Duration.ofSeconds(1))
                .build();
        var unused = QueueSender.open(hasty.queues(), "q", QueueSender.Limits.defaults())
                .send(OutgoingMessage.of("m"));

        assertThatThrownBy(hasty::close).isInstanceOf(SluiceException.TimedOut.class);
    }

    @Test
    void holdsNoMoreThanEightMebibytes() {
        cluster.node(1).mood(Mood.PAUSED);
        OutgoingMessage large = OutgoingMessage.of("x".repeat(1 << 20));
        try (QueueSender sender =
                QueueSender.open(client.queues(), "q", new QueueSender.Limits(1, 100, Duration.ZERO))) {
            for (int i = 0; i < 8; i++) {
                var unused = sender.send(large);
            }

            assertThatThrownBy(() -> sender.send(large)).isInstanceOf(SluiceException.TimedOut.class);
            cluster.node(1).mood(Mood.WELL);
        }
    }

    @Test
    void holdsNoMoreThanItsBoundAndSaysSo() {
        cluster.node(1).mood(Mood.PAUSED);
        QueueSender sender =
                QueueSender.open(client.queues(), "q", new QueueSender.Limits(1, 3, Duration.ofMillis(100)));
        for (int i = 0; i < 3; i++) {
            CompletableFuture<SentMessage> unused = sender.send(OutgoingMessage.of("x"));
        }

        assertThatThrownBy(() -> sender.send(OutgoingMessage.of("one more")))
                .isInstanceOf(SluiceException.TimedOut.class);

        cluster.node(1).mood(Mood.WELL);
        assertThat(sender.flush(Duration.ofSeconds(20))).isTrue();
        assertThat(cluster.size("q")).isEqualTo(3);
        sender.close();
        assertThatThrownBy(() -> sender.send(OutgoingMessage.of("late"))).isInstanceOf(SluiceException.Closed.class);
    }

    private static void assertFlushFails(QueueSender sender) {
        assertThatThrownBy(() -> sender.flush(Duration.ofSeconds(50))).isInstanceOf(SluiceException.class);
    }

    private QueueSender sender(int batchesMax, int messagesMax) {
        return QueueSender.open(
                client.queues(), "q", new QueueSender.Limits(batchesMax, messagesMax, Duration.ofSeconds(20)));
    }

    private long calls() {
        return cluster.node(1).seen().stream()
                .map(seen -> seen.requestId())
                .filter(id -> !id.isEmpty())
                .distinct()
                .count();
    }
}
