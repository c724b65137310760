package io.sluice.client.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.client.cli.Terminal.Ended;
import io.sluice.client.cli.support.ExitCode;
import io.sluice.client.fake.FakeNode;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** {@code consume} and {@code receive --delete} delete only what they wrote, and succeed only if they did it all. */
@Timeout(60)
final class ConsumeTest {
    private static final int MESSAGES = 20;

    @RegisterExtension
    private final Terminal terminal = new Terminal();

    @BeforeEach
    void fillQueue() {
        terminal.run("queue", "create", "orders");
        Stream<String> bodies = IntStream.range(0, MESSAGES).mapToObj(number -> "order-" + number);
        terminal.run(Stream.concat(Stream.of("send", "orders"), bodies).toArray(String[]::new));
    }

    @Test
    void itTakesNoMoreThanItsCount() {
        Ended ended = terminal.run("consume", "orders", "--count", "2");

        assertThat(ended).isEqualTo(new Ended(ExitCode.OK, "order-0\norder-1\n", ""));
        assertThat(terminal.cluster().visible("orders")).isEqualTo(MESSAGES - 2);
    }

    @Test
    void aFullDiskEndsItAndTheRestReturns() {
        Ended ended = terminal.run(Terminal.fullAfter(3), "consume", "orders", "--idle", "1");

        assertThat(ended.code()).isEqualTo(ExitCode.ERROR);
        assertThat(terminal.cluster().size("orders")).isEqualTo(MESSAGES - 3);
        assertThat(terminal.cluster().visible("orders")).isEqualTo(MESSAGES - 3);
    }

    @Test
    void receiveDeletesOnlyWhatItWrote() {
        String[] json = {"receive", "orders", "--max", "10", "--delete", "-o", "json"};
        assertThat(terminal.run(Terminal.fullAfter(0), json).code()).isEqualTo(ExitCode.ERROR);
        assertThat(terminal.cluster().size("orders")).isEqualTo(MESSAGES);

        Ended ended = terminal.run(Terminal.fullAfter(6), "receive", "orders", "--max", "10", "--delete");
        assertThat(ended.code()).isEqualTo(ExitCode.ERROR);
        assertThat(terminal.cluster().size("orders")).isEqualTo(MESSAGES - 1);
    }

    @Test
    void itEndsWhenTheQueueIsEmpty() {
        Ended ended = terminal.run("consume", "orders", "--idle", "1");

        assertThat(ended.code()).isZero();
        assertThat(ended.out().lines()).hasSize(MESSAGES);
        assertThat(terminal.cluster().size("orders")).isZero();
    }

    @Test
    void aSilentClusterIsNoEmptyQueue() {
        var unused = terminal.cluster().confirmNoStart();
        terminal.cluster().nodes().forEach(node -> node.mood(FakeNode.Mood.PAUSED));

        Ended ended = terminal.run("consume", "orders", "--idle", "1", "--call-timeout", "1");

        assertThat(ended.code()).isEqualTo(ExitCode.ERROR);
    }

    @Test
    void aStreamThatIsSlowToOpenIsNoEmptyQueue() {
        var unused = terminal.cluster().confirmNoStart();

        Ended ended = terminal.run("consume", "orders", "--idle", "1", "--count", "1");

        assertThat(ended).isEqualTo(new Ended(ExitCode.OK, "order-0\n", ""));
        assertThat(terminal.cluster().size("orders")).isEqualTo(MESSAGES - 1);
    }

    @Test
    void aDeleteThatIsNotConfirmedIsAFailure() {
        terminal.run("receive", "orders", "--max", "10", "--delete");
        terminal.cluster().dropOutcomes();

        Ended ended = terminal.run("consume", "orders", "--idle", "1");

        assertThat(ended.code()).isEqualTo(ExitCode.ERROR);
        assertThat(ended.err()).contains("may come again");
    }
}
