package io.sluice.node.arch;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Every test of every module is run by {@code verify}, by CI or by a suite, and CI does not grow unnoticed. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS) // read once for all tests
final class SuitesTest {
    private static final List<String> SUITES =
            List.of("faults", "chaos", "operations", "storage", "tools", "release", "soak");
    private static final Set<String> OTHER_TAGS = Set.of("verify", "api", "seeded", "ci");

    /** The cluster tests that CI adds to {@code verify}. A test joins when another leaves. */
    private static final List<String> IN_CI = List.of(
            // Nothing that was acknowledged is lost.
            "LeaderDeathTest.underAllLoads",
            "NodeFaultsTest.allNodesAreKilled",
            "NodeFaultsTest.leaderIsPaused",
            "MachineChaosTest.fault02PowerLoss",
            "RandomClusterTest.aFewRounds",
            // The checkers of these tests notice a loss, and raise no false alarm.
            "FaultyNodeTest",
            "HealthyRunTest",
            "ReleasedDataTest.itsBackupIsRestoredWithItsKeysAndItsTier",
            // Operators can install, watch, upgrade and restore.
            "InstallTest",
            "ConsoleTest",
            "MetricsTest",
            "UpgradeTest.fromTheNewestRelease",
            "BackupTest.aQueueThatWasDeletedComesBackAsItWasJustBefore",
            // A key allows only what it should.
            "AccessKeysTest",
            "DeniedCallsTest",
            "FanoutAccessTest",
            "KeyedClientsTest",
            "TenantsTest",
            // AWS's clients and ours work.
            "StockClientsTest",
            "ClientScenarioTest",
            "ConsumerGroupsTest");

    private final String build;
    private final List<TaggedMethod> tests;

    SuitesTest() throws IOException {
        build = Files.readString(Source.root().resolve("pom.xml"));
        tests = TaggedMethod.in(Pattern.compile("<module>(.*)</module>")
                .matcher(build)
                .results()
                .flatMap(module -> Source.under(Source.root().resolve(module.group(1) + "/src/test/java")))
                .toList());
    }

    @Test
    void everyTestHasALevelOrASuite() {
        assertThat(tests).map(TaggedMethod::className).contains("SuitesTest", "BenchTest", "KclTest");
        assertThat(mistakes(tests)).isEmpty();
    }

    @Test
    void theBuildKnowsTheSameSuites() {
        assertThat(build).contains("<test.suites>" + String.join(" | ", SUITES) + "</test.suites>");
    }

    @Test
    void theClusterTestsOfCiAreAClosedList() {
        assertThat(tests.stream()
                        .filter(test -> isClusterTest(test) && test.tags().contains("ci"))
                        .map(test -> test.className() + (test.ownTags().contains("ci") ? "." + test.name() : ""))
                        .distinct())
                .containsExactlyInAnyOrderElementsOf(IN_CI);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            cluster-tests/ATest | class A { @Test void a() {} }                                | no level or suite
            cluster-tests/ATest | class A { @Tag("ci") @Test void a() {} @Test void b() {} }   | no level or suite
            node/ATest          | @Tag("nightly") class A { @TestFactory void a() {} }         | unknown tag
            node/ATest          | class A { @Nested class B { @Tag("fault") @Test void a() {} } } | unknown tag
            node/ATest          | @Tag("tools") class A { @Tag("chaos") @Test void a() {} }    | two suites
            node/ACheck         | class A { @Test void a() {} }                                | does not end in Test
            """)
    void aTestThatBelongsNowhereIsCaught(String path, String text, String mistake) throws IOException {
        assertThat(mistakes(TaggedMethod.in(List.of(new Source(path + ".java", text)))))
                .singleElement()
                .asString()
                .contains(mistake);
    }

    private static List<String> mistakes(List<TaggedMethod> tests) {
        return tests.stream()
                .flatMap(test -> mistake(test).map(text -> test.file() + ", " + test.name() + ": " + text).stream())
                .toList();
    }

    private static Optional<String> mistake(TaggedMethod test) {
        if (!test.className().endsWith("Test")) {
            return Optional.of("Maven does not run a class whose name does not end in Test");
        }
        if (!test.tags().stream().allMatch(tag -> SUITES.contains(tag) || OTHER_TAGS.contains(tag))) {
            return Optional.of("an unknown tag among " + test.tags());
        }
        if (test.tags().stream().filter(SUITES::contains).count() > 1) {
            return Optional.of("two suites among " + test.tags());
        }
        // Elsewhere a test without a tag belongs to verify. A cluster test costs too much for such a default.
        return isClusterTest(test) && test.tags().isEmpty() ? Optional.of("no level or suite") : Optional.empty();
    }

    private static boolean isClusterTest(TaggedMethod test) {
        return test.file().startsWith("cluster-tests/");
    }
}
