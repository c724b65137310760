package io.sluice.node.raft.read;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.sluice.node.command.Reply;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class ReadThreadsTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final ReadThreads threads = new ReadThreads(new SimpleMeterRegistry(), () -> true);
    private final CompletableFuture<Reply> result = new CompletableFuture<>();

    @AfterEach
    void stop() {
        result.complete(Reply.Done.DONE);
        threads.close();
    }

    @Test
    void onlyTheReadBeyondTheLimitIsRefused() {
        List<CompletableFuture<Reply>> accepted = reads(ReadThreads.THREADS + ReadThreads.WAITING_MAX);

        assertThat(read()).failsWithin(TIMEOUT).withThrowableThat().withMessageContaining("too many reads");
        assertAllAnswered(accepted);
    }

    @Test
    void closingAnswersTheWaitingReadsAndRefusesLaterOnes() {
        List<CompletableFuture<Reply>> accepted = reads(ReadThreads.THREADS + 1);

        threads.close();

        assertThat(read()).failsWithin(TIMEOUT).withThrowableThat().withMessageContaining("stopping");
        assertAllAnswered(accepted);
    }

    private void assertAllAnswered(List<CompletableFuture<Reply>> replies) {
        result.complete(Reply.Done.DONE);
        assertThat(CompletableFuture.allOf(replies.toArray(CompletableFuture<?>[]::new)))
                .succeedsWithin(TIMEOUT);
    }

    private List<CompletableFuture<Reply>> reads(int count) {
        return Stream.generate(this::read).limit(count).toList();
    }

    private CompletableFuture<Reply> read() {
        CompletableFuture<Reply> reply = new CompletableFuture<>();
        threads.run(reply, result::join);
        return reply;
    }
}
