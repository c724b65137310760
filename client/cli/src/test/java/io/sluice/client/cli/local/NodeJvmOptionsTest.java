package io.sluice.client.cli.local;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class NodeJvmOptionsTest {
    @ParameterizedTest
    @CsvSource({"3, 2, true", "3, 5, true", "3, 6, false", "5, 8, true", "1, 1, false"})
    void nodesThatShareFewCoresUseOnlyC1AndSaySo(int nodes, int cores, boolean onlyC1) {
        NodeJvmOptions options = new NodeJvmOptions(nodes, cores, "");

        assertThat(options.text().contains("-XX:TieredStopAtLevel=1")).isEqualTo(onlyC1);
        assertThat(options.notice().isPresent()).isEqualTo(onlyC1);
    }

    @Test
    void theUsersChoiceOfCompilerHolds() {
        NodeJvmOptions options = new NodeJvmOptions(3, 2, "-XX:TieredStopAtLevel=4");

        assertThat(options.text()).isEqualTo("-XX:TieredStopAtLevel=4");
        assertThat(options.notice()).isEmpty();
    }

    @Test
    void theUsersOtherOptionsComeLast() {
        assertThat(new NodeJvmOptions(3, 2, "-Xmx2g").text())
                .contains("-XX:TieredStopAtLevel=1")
                .endsWith(" -Xmx2g");
    }
}
