package io.sluice.cluster.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.cluster.harness.Prerequisites;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Builds the packages and runs them outside the checkout. {@code InstallTest} does that for the tar. */
@Tag("tools")
@Timeout(value = 20, unit = TimeUnit.MINUTES)
final class PackagesTest {
    @Test
    void theImageTheChartAndTheDebianPackageCarryAMessage(@TempDir Path output) {
        Prerequisites.require(System.getProperty("user.name").equals("root"), "root", "run it as root");
        Path helm = Tools.path("conda/bin/helm");
        Tools.output(new ProcessBuilder(
                Tools.EXAMPLES.resolveSibling("package").toString(),
                "--built",
                "--output",
                output.toString(),
                "deb",
                "image",
                "chart"));

        String printed = Tools.output(new ProcessBuilder(
                ForeignClient.root().resolve("src/test/tools/packages.sh").toString(),
                output.toString(),
                helm.toString()));

        assertThat(printed)
                .contains(
                        "warning: whoever reaches",
                        "through the image",
                        "through the chart",
                        "through the Debian package");
    }
}
