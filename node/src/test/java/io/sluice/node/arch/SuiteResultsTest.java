package io.sluice.node.arch;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A resumed suite leaves out only the classes that ran to their end and passed. */
final class SuiteResultsTest {
    @TempDir
    private Path reports;

    @Test
    void onlyAClassWithoutFailuresErrorsAndSkippedTestsHasPassed() throws Exception {
        report("a.PassedTest", "3, Failures: 0, Errors: 0, Skipped: 0, Time elapsed: 1,204.5 s");
        report("a.FailedTest", "3, Failures: 1, Errors: 0, Skipped: 0, Time elapsed: 40.1 s <<< FAILURE!");
        report("a.BrokenTest", "1, Failures: 0, Errors: 10, Skipped: 0, Time elapsed: 30.0 s <<< FAILURE!");
        report("a.SkippedTest", "3, Failures: 0, Errors: 0, Skipped: 1, Time elapsed: 20.9 s");
        report("a.EmptyTest", "0, Failures: 0, Errors: 0, Skipped: 0, Time elapsed: 0.001 s");

        assertThat(results())
                .containsExactly(
                        "passed 1204 a.PassedTest",
                        "failed 40 a.FailedTest",
                        "failed 30 a.BrokenTest",
                        "skipped 20 a.SkippedTest",
                        "skipped 0 a.EmptyTest");
    }

    @Test
    void aNestedClassCountsForItsOuterOne() throws Exception {
        report("a.OuterTest", "2, Failures: 0, Errors: 0, Skipped: 0, Time elapsed: 9.0 s");
        report("a.OuterTest$Inner", "1, Failures: 1, Errors: 0, Skipped: 0, Time elapsed: 5.0 s <<< FAILURE!");
        report("a.InterruptedTest$Inner", "1, Failures: 0, Errors: 0, Skipped: 0, Time elapsed: 5.0 s");

        assertThat(results()).containsExactly("failed 9 a.OuterTest");
    }

    @Test
    void aParameterizedClassCountsByItsXmlReport() throws Exception {
        for (int failures : List.of(0, 1)) {
            String name = "a.Failures" + failures + "Test";
            report(name, "0, Failures: 0, Errors: 0, Skipped: 0, Time elapsed: 5.0 s");
            Files.writeString(
                    reports.resolve("TEST-" + name + ".xml"),
                    "<testsuite name=\"%s\" tests=\"4\" errors=\"0\" skipped=\"0\" failures=\"%d\">\n"
                            .formatted(name, failures));
        }

        assertThat(results()).filteredOn(line -> line.startsWith("passed")).containsExactly("passed 5 a.Failures0Test");
    }

    @Test
    void aReportThatWasCutOffIsNoResult() throws Exception {
        Files.writeString(reports.resolve("a.CutTest.txt"), "Tests run: 3, Failures: 0, Errors: 0, Skipped: 0, Ti");

        assertThat(results()).isEmpty();
    }

    private void report(String testClass, String counts) throws IOException {
        Files.write(
                reports.resolve(testClass + ".txt"),
                List.of("-----", "Test set: " + testClass, "-----", "Tests run: " + counts + " -- in " + testClass));
    }

    private List<String> results() throws IOException, InterruptedException {
        Process script = new ProcessBuilder(
                        "bash", Source.root().resolve(".ci/results").toString(), reports.toString())
                .redirectErrorStream(true)
                .start();
        String output = new String(script.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(script.waitFor()).as(output).isZero();
        return output.lines().toList();
    }
}
