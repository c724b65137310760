package io.sluice.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A program that uses the client gets no command line, benchmark, internal contract or logging binding with it. */
final class DependenciesTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "io/sluice/client/cli",
                "io/sluice/client/bench",
                "io/sluice/record",
                "io/sluice/peer",
                "picocli",
                "software/amazon",
                "com/fasterxml",
                "org/HdrHistogram",
                "org/bouncycastle",
                "org/slf4j/bridge"
            })
    void itIsNotOnTheClassPath(String folder) {
        assertThat(getClass().getResource("/io/sluice/api")).isNotNull();
        assertThat(getClass().getResource("/" + folder)).isNull();
    }

    @Test
    void onlyTheTestsHaveALoggingBinding() {
        assertThat(Path.of("pom.xml")).content().containsPattern("logback-classic</artifactId>\\s*<scope>test");
    }
}
