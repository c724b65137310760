package io.sluice.client.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.client.cli.Terminal.Ended;
import io.sluice.client.cli.support.ExitCode;
import io.sluice.client.transport.Address;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(60)
final class MainTest {
    @RegisterExtension
    private final Terminal terminal = new Terminal();

    @Test
    void benchesAndPrintsOneObject() throws IOException {
        Ended bench = terminal.run(
                "bench",
                "queue",
                "--secs",
                "1",
                "--warmup",
                "0",
                "--rate",
                "100",
                "--size",
                "64",
                "--verify",
                "-o",
                "json");

        assertThat(bench.code()).isZero();
        assertThat(bench.json().get("lost").asInt()).isZero();
        assertThat(bench.json().at("/ack_ms/p99_9").isNumber()).isTrue();
        assertThat(bench.json().at("/run/rate").asInt()).isEqualTo(100);
        assertThat(terminal.run("bench", "queue", "--size", "1").code()).isEqualTo(ExitCode.USAGE);
        assertThat(terminal.run("bench", "queue", "--beside", "http://127.0.0.1:1")
                        .code())
                .isEqualTo(ExitCode.USAGE);
    }

    @Test
    void aDeathThatWasAskedForAndDidNotComeIsNoSuccess() {
        String[] death = {"--secs", "1", "--rate", "100", "--kill-command", "echo no node {node}; false"};

        for (Ended ended : List.of(
                terminal.run(concat(List.of("demo"), death)),
                terminal.run(concat(List.of("bench", "queue", "--warmup", "0", "--kill-leader"), death)))) {
            assertThat(ended.code()).isEqualTo(ExitCode.ERROR);
            assertThat(ended.err())
                    .endsWith("sluice: nobody was killed: 'echo no node 1; false' ended with 1: no node 1\n");
        }
    }

    private static String[] concat(List<String> words, String... more) {
        return Stream.concat(words.stream(), Arrays.stream(more)).toArray(String[]::new);
    }

    @Test
    void saysWhatToDoWhenItFails() {
        Ended none = terminal.run("send", "none", "x");
        assertThat(none.code()).isEqualTo(ExitCode.NOT_FOUND);
        assertThat(none.err())
                .isEqualTo("sluice: queue none does not exist\n  to list all queues: sluice queue list\n");

        assertThat(terminal.run().code()).isEqualTo(ExitCode.USAGE);

        terminal.cluster().close();
        Ended down = terminal.run("queue", "list", "--call-timeout", "1h");
        assertThat(down.code()).isEqualTo(ExitCode.ERROR);
        assertThat(down.err())
                .contains("cannot connect to " + terminal.cluster().addresses()[0])
                .contains("is the cluster up?");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "queu list | unknown command 'queu'; did you mean queue? (see: sluice --help)",
                "queue craete q | unknown command 'craete'; did you mean create? (see: sluice queue --help)",
                "topic desc t | unknown command 'desc'; did you mean describe? (see: sluice topic --help)",
                "xyz | unknown command 'xyz' (see: sluice --help)",
                "queue describe q r | unexpected argument 'r' (see: sluice queue describe --help)",
                "receive q --wat 3 | unknown option --wat; did you mean --wait? (see: sluice receive --help)",
                "receive q --wait soon | Invalid value for option '--wait': 'soon' is not a duration such as 90"
                        + " (seconds), 90s or 2m (see: sluice receive --help)",
            })
    void aMisspeltCommandLineIsToldInALine(String words, String told) {
        Ended ended = terminal.run(words.split(" "));

        assertThat(ended.code()).isEqualTo(ExitCode.USAGE);
        assertThat(ended.err()).isEqualTo("sluice: " + told + "\n");
    }

    @Test
    void anAddressIsToldHowToBeWritten() {
        assertThatThrownBy(() -> Address.parse("http://127.0.0.1:4565/"))
                .hasMessage("an address has no http:// before it: write 127.0.0.1:4565");
        assertThatThrownBy(() -> Address.parse("127.0.0.1"))
                .hasMessage("an address is host:port, such as 127.0.0.1:4565, not '127.0.0.1'");
    }

    @Test
    void completesInBash() {
        assertThat(terminal.run("completion").out()).contains("complete -F").contains("await-ready");
    }
}
