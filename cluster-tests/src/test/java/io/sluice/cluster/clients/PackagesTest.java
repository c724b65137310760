package io.sluice.cluster.clients;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.sluice.cluster.harness.Commands;
import io.sluice.cluster.harness.Prerequisites;
import io.sluice.cluster.harness.Release;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Builds the packages and runs them outside the checkout. {@code InstallTest} does that for the tar. */
@Tag("release")
@Timeout(value = 40, unit = TimeUnit.MINUTES)
final class PackagesTest {
    private static final Path TESTS = ForeignClient.root().resolve("src/test");

    /** Has the logs of the pods. */
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private static Path packages;

    @BeforeAll
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    static void buildAndUnpack() {
        Prerequisites.require(System.getProperty("user.name").equals("root"), "root", "run it as root");
        inPackages(Tools.EXAMPLES.resolveSibling("package") + " --built --output . deb image chart");
        inPackages("skopeo --insecure-policy copy --quiet docker-archive:$(echo sluice-image-*.tar) oci:oci:sluice");
        inPackages("umoci unpack --image oci:sluice bundle");
    }

    /** JUnit would warn of each link in the image that points outside the folder. */
    @AfterAll
    static void deleteImage() {
        inPackages("rm -rf bundle machine");
    }

    private static String inPackages(String line) {
        return Tools.output(new ProcessBuilder("bash", "-eo", "pipefail", "-c", line).directory(packages.toFile()));
    }

    @Test
    void theImageAndTheDebianPackageCarryAMessage() {
        assertThat(inPackages(TESTS.resolve("tools/packages.sh").toString()))
                .contains("warning: whoever reaches", "through the image", "through the Debian package");
    }

    @Test
    void theChartIsUpgradedGrownShrunkAndRestoredOnKubernetes() throws IOException {
        Path programs = Tools.path("kubernetes/bin");
        Release.newest().unpack(packages, "deploy/helm");
        String tag = inPackages("grep ^appVersion deploy/helm/Chart.yaml | tr -dc 0-9.");
        String jars = "bundle/node-" + tag.strip();
        inPackages("cp -rL " + Release.newest().node().getParent() + " " + jars + "; chmod -R a+rX " + jars);
        Map<String, List<String>> senders = Map.of(
                "python", List.of("python3", TESTS + "/python/paced_sender.py"),
                "javascript", List.of("node", TESTS + "/node/paced_sender.mjs"),
                "go", List.of(Tools.path("paced-sender").toString()),
                "java",
                        List.of(
                                System.getProperty("java.home") + "/bin/java",
                                "-XX:TieredStopAtLevel=1",
                                PacedSender.class.getName()));
        ProcessBuilder scenario = new ProcessBuilder(
                "unshare",
                "--net",
                "--pid",
                "--fork",
                "--kill-child",
                "--mount-proc",
                "python3",
                "-B",
                TESTS + "/kubernetes/scenario.py",
                packages.toString(),
                packages + "/deploy/helm",
                new ObjectMapper().writeValueAsString(senders));
        Map<String, String> variables = scenario.environment();
        variables.keySet().removeIf(name -> name.startsWith("AWS_"));
        variables.put("AWS_EC2_METADATA_DISABLED", "true");
        variables.put("PATH", programs + ":" + variables.get("PATH"));
        variables.put("PYTHONPATH", ForeignClient.root() + "/target/python");
        variables.put("CLASSPATH", System.getProperty("java.class.path"));

        Commands.Result result = Commands.attempt(scenario, Duration.ofMinutes(35));

        System.out.println(result.output());
        assertThat(result.output()).contains("all held");
    }
}
