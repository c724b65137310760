package io.sluice.client.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.client.cli.Terminal.Ended;
import io.sluice.client.cli.support.ExitCode;
import io.sluice.client.cli.support.StandardOutput;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Real pipes and files. All the messages here fit into a pipe's buffer, so every write succeeds. */
@EnabledOnOs(OS.LINUX)
@Timeout(60)
final class PipeOutputTest {
    private static final int MESSAGES = 50;

    @RegisterExtension
    private final Terminal terminal = new Terminal();

    @TempDir
    private Path folder;

    @BeforeEach
    void fillQueue() {
        terminal.run("queue", "create", "orders");
        Stream<String> bodies = IntStream.range(0, MESSAGES).mapToObj(number -> "order-" + number);
        terminal.run(Stream.concat(Stream.of("send", "orders"), bodies).toArray(String[]::new));
    }

    @Test
    void headCostsOnlyTheMessagesThatItShows() throws Exception {
        Ended ended = into("head -3", "consume", "orders");

        assertThat(ended.out()).isEqualTo("order-0\norder-1\norder-2\n");
        assertThat(ended.code()).isEqualTo(ExitCode.ERROR);
        assertThat(terminal.cluster().visible("orders")).isEqualTo(MESSAGES - 3);
    }

    @Test
    void whatIsWrittenAndNeverReadIsNotDeleted() throws Exception {
        String endsWhenThereIsText = "until read -t 0; do :; done";
        for (String words : new String[] {"consume orders --count 1", "receive orders --max 10 --delete"}) {
            Ended ended = into(endsWhenThereIsText, words.split(" "));

            assertThat(ended.err()).isEqualTo("sluice: cannot write the output: its reader has ended\n");
            assertThat(terminal.cluster().size("orders")).isEqualTo(MESSAGES);
        }
    }

    @Test
    void aReaderThatTakesAllGetsAll() throws Exception {
        Ended ended = into("head -" + MESSAGES, "consume", "orders", "--count", "" + MESSAGES);

        assertThat(ended.code()).isZero();
        assertThat(ended.out().lines()).hasSize(MESSAGES);
        assertThat(terminal.cluster().size("orders")).isZero();
    }

    @Test
    void aFileGetsAll() throws IOException {
        Path file = folder.resolve("saved");

        assertThat(to(file, "consume", "orders", "--count", "5").code()).isZero();
        assertThat(Files.readAllLines(file)).hasSize(5);
        assertThat(terminal.cluster().size("orders")).isEqualTo(MESSAGES - 5);
    }

    @Test
    void aFileThatCannotBeSyncedKeepsTheMessages() throws IOException {
        Path takenForAFile = Files.createFile(folder.resolve("saved"));
        try (FileOutputStream refusesSyncs = new FileOutputStream("/dev/null")) {
            Ended ended = terminal.run(StandardOutput.of(refusesSyncs.getFD(), takenForAFile), "consume", "orders");

            assertThat(ended.code()).isEqualTo(ExitCode.ERROR);
            assertThat(terminal.cluster().size("orders")).isEqualTo(MESSAGES);
        }
    }

    @Test
    void theErrorNamesTheCause() throws IOException {
        assertThat(to(Path.of("/dev/full"), "queue", "list").err()).startsWith("sluice: cannot write the output: ");
    }

    /** As {@code sluice WORDS | READER}; the output is that of the reader. */
    private Ended into(String reader, String... words) throws IOException, InterruptedException {
        Path pipe = folder.resolve("pipe");
        Path shown = folder.resolve("shown");
        Files.deleteIfExists(pipe);
        assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor())
                .isZero();
        Process reading = new ProcessBuilder("bash", "-c", "exec <\"$0\"; " + reader, pipe.toString())
                .redirectOutput(shown.toFile())
                .start();
        try {
            Ended ended = to(pipe, words);
            reading.waitFor();
            return new Ended(ended.code(), Files.readString(shown), ended.err());
        } finally {
            reading.destroyForcibly();
        }
    }

    private Ended to(Path path, String... words) throws IOException {
        try (FileOutputStream open = new FileOutputStream(path.toFile())) {
            return terminal.run(StandardOutput.of(open.getFD(), path), words);
        }
    }
}
