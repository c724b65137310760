package io.sluice.cluster.harness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("verify")
final class CommandsTest {
    @Test
    void aCommandThatHangsWithItsOutputOpenEndsAtItsDeadline() {
        ProcessBuilder hanging = new ProcessBuilder("sh", "-c", "sleep 3600");

        assertThatThrownBy(() -> Commands.attempt(hanging, Duration.ofMillis(100)))
                .hasMessageContaining("took more than");
    }

    @Test
    void aResultHasTheExitCodeAndBothOutputs() {
        assertThat(Commands.attempt("sh", "-c", "echo out; echo err >&2; exit 3"))
                .isEqualTo(new Commands.Result(3, "out\nerr\n"));
        assertThat(Commands.attempt("no-such-program").exitCode()).isEqualTo(127);
    }
}
