package io.sluice.client.cli.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

final class GlobalOptionsTest {
    @ParameterizedTest
    @CsvSource({"--output=json, 2, 2", "--call-timeout=200, 30, 200", "--call-timeout=20, 30, 30"})
    void theOptionRaisesTheTimeoutOfACommandThatHasItsOwn(String argument, int own, int expected) {
        GlobalOptions options = new GlobalOptions();
        new CommandLine(CommandSpec.create())
                .addMixin(GlobalOptions.MIXIN, options)
                .setCaseInsensitiveEnumValuesAllowed(true)
                .parseArgs(argument);

        assertThat(options.callTimeout(Duration.ofSeconds(own))).hasSeconds(expected);
    }
}
