package io.sluice.client.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.client.cli.Terminal.Ended;
import io.sluice.client.cli.support.ExitCode;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What people give as messages is sent as they meant it, or refused. */
@Isolated // It replaces standard input.
@Timeout(60)
final class InputTest {
    private final InputStream realInput = System.in;

    @RegisterExtension
    private final Terminal terminal = new Terminal();

    @BeforeEach
    void createQueue() {
        terminal.run("queue", "create", "q");
    }

    @AfterEach
    void restoreInput() {
        System.setIn(realInput);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "send q a",
                "schedule put q --in 1h",
                "topic publish t a",
                "stream put s a",
                "firehose put f a",
                "topic subscribe t q --filter",
                "topic test-filter {} --body"
            })
    void theNameOfAFileIsRefused(String words, @TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("order.json"), "{}");

        Ended ended = terminal.run((words + " " + file).split(" "));

        assertThat(ended.code()).isEqualTo(ExitCode.USAGE);
        assertThat(ended.err()).contains("write @" + file);
        assertThat(terminal.cluster().size("q")).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"[\n {\"a\": 1}\n]", "\n{\n \"a\": 1\n}", "{\"a\": 1,\n \"b\": 2}", "[{\n}]", "{}\n{\n}"})
    void jsonOverSeveralLinesIsRefused(String input) {
        for (String words : new String[] {"send q", "topic publish t", "stream put s", "firehose put f"}) {
            Ended ended = type(input, words.split(" "));

            assertThat(ended.code()).isEqualTo(ExitCode.USAGE);
            assertThat(ended.err()).contains("jq -c");
        }
        assertThat(terminal.cluster().size("q")).isZero();
    }

    @Test
    void eachLineThatIsNotBlankIsAMessage() {
        Ended ended = type("[INFO] begun,\n\n  \n{\npom.xml\n", "send", "q");

        assertThat(ended).isEqualTo(new Ended(ExitCode.OK, "3 sent\n", ""));
    }

    @Test
    void theLinesOfASlowPipeAreNotHeldBack() throws IOException {
        CompletableFuture<Ended> sending;
        try (PipedOutputStream producer = new PipedOutputStream()) {
            System.setIn(new PipedInputStream(producer));
            producer.write("first\n".getBytes(StandardCharsets.UTF_8));
            sending = CompletableFuture.supplyAsync(() -> terminal.run("send", "q"));

            await().atMost(Duration.ofSeconds(20))
                    .until(() -> terminal.cluster().size("q") == 1);
        }
        assertThat(sending.join().code()).isZero();
    }

    @Test
    void aSendThatFailsInPartNamesTheMessages() {
        Ended ended = terminal.run("send", "q", "a", "poison", "b", "poison");

        assertThat(ended.code()).isEqualTo(ExitCode.ERROR);
        assertThat(ended.out()).isEqualTo("2 sent, 2 failed\n");
        assertThat(ended.err()).contains("2 messages were not sent (number 2, 4)");
    }

    @Test
    void anEmptyFileDoesNotRemoveAnAttribute(@TempDir Path folder) throws IOException {
        Path file = Files.createFile(folder.resolve("redrive.json"));

        assertThat(terminal.run("queue", "set", "q", "RedrivePolicy=@" + file).err())
                .contains("is empty");
    }

    private Ended type(String input, String... words) {
        System.setIn(new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)));
        return terminal.run(words);
    }
}
