package io.sluice.node.arch;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Source text of all modules is small, named for its purpose, described, and without forgotten debts. */
@TestInstance(Lifecycle.PER_CLASS) // read once for all tests
final class TidyTest {
    private static final String PATH = "node/src/main/java/io/sluice/node/model/Example.java";

    private final List<Source> sources = Source.all();

    @Test
    void filesAreShort() {
        SourceRules.longFiles(sources, SourceRules.FILE_LINES_USUAL)
                .forEach(file -> System.out.println("longer than usual: " + file));

        assertThat(SourceRules.longFiles(sources, SourceRules.FILE_LINES_MAX)).isEmpty();
    }

    @Test
    void theTopHasNoOtherModules() throws IOException {
        try (Stream<Path> top = Files.list(Source.root())) {
            assertThat(top.filter(folder -> Files.exists(folder.resolve("pom.xml")))
                            .map(folder -> folder.getFileName().toString()))
                    .as("a further module goes into the one that it is for")
                    .containsExactlyInAnyOrder("proto", "client", "node", "cluster-tests");
        }
    }

    @Test
    void aPackageHasAtMostThirtyClasses() {
        assertThat(SourceRules.crowdedPackages(sources))
                .containsExactly(
                        "client/src/main/java/io/sluice/client", "node/src/main/java/io/sluice/node/state/queue");
    }

    @Test
    void linesAreShort() {
        assertThat(SourceRules.longLines(sources)).isEmpty();
    }

    @Test
    void methodsAreShortAndClassesAreNamedForAPurpose() {
        assertThat(Shape.of(sources)).isEmpty();
    }

    @Test
    void everyMainPackageIsDescribedAndNullMarked() {
        assertThat(SourceRules.barePackages(sources)).isEmpty();
    }

    @Test
    void everyDebtHasAnIssueOrADecision() {
        assertThat(SourceRules.debts(sources)).isEmpty();
    }

    @Test
    void ratisIsAskedForARoleOnlyWhereAnElectionIsExpected() {
        assertThat(sources.stream()
                        .filter(source -> source.isMainJava() && source.text().contains("getRoleInfoProto"))
                        .map(Source::name))
                .containsExactly("RoleInfo.java");
    }

    @Test
    void everyDecisionIsInTheIndex() {
        List<Source> records =
                Source.under(Source.root().resolve("node/docs/adr")).toList();

        assertThat(records).isNotEmpty();
        assertThat(SourceRules.lostDecisions(records)).isEmpty();
    }

    @Test
    void aLongFileIsCaughtOneLineBeyondTheBound() {
        assertThat(SourceRules.longFiles(java("\n".repeat(500)), 500)).isEmpty();
        assertThat(SourceRules.longFiles(java("\n".repeat(501)), 500)).hasSize(1);
    }

    @Test
    void aLongLineIsCaughtUnlessItIsAnImport() {
        assertThat(SourceRules.longLines(java("x".repeat(120)))).isEmpty();
        assertThat(SourceRules.longLines(java("\n" + "x".repeat(121)))).containsExactly(PATH + ":2: is too long");
        assertThat(SourceRules.longLines(java("import " + "x".repeat(121)))).isEmpty();
    }

    @Test
    void aLongMethodIsCaughtOneLineBeyondTheBound() {
        String body = "class Example { void run() {%s} }";

        assertThat(Shape.of(java(body.formatted("\n".repeat(59))))).isEmpty();
        assertThat(Shape.of(java(body.formatted("\n".repeat(60))))).containsExactly(PATH + ": run has 61 lines");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "TabletManager",
                "KeyUtil",
                "KeyUtils",
                "KeyHelper",
                "StoreImpl",
                "QueueCommon",
                "MachineBase",
                "AbstractMachine",
                "IStore"
            })
    void anEmptyNameIsCaughtAlsoWhenNested(String name) {
        assertThat(Shape.of(java("final class " + name + " {}"))).hasSize(1);
        assertThat(Shape.of(java("record Outer() { enum " + name + " {} }"))).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Database", "Impulse", "Item", "IdleTime", "ManagerialNote", "InFlightRow"})
    void aGoodNameIsNotCaught(String name) {
        assertThat(Shape.of(java("interface " + name + " {}"))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"TO,DO", "FIX,ME", "XX,X"})
    void aDebtWithoutANumberIsCaught(String start, String end) {
        String word = start + end;

        assertThat(SourceRules.debts(java("// " + word + ": later"))).hasSize(1);
        assertThat(SourceRules.debts(java("// " + word + "(#12): later"))).isEmpty();
        assertThat(SourceRules.debts(java("// " + word + " (ADR 0012): later"))).isEmpty();
    }

    @Test
    void aPackageWithoutDescriptionIsCaught() {
        Source type = new Source(PATH, "");
        String described = "/** Values. */\n@NullMarked\npackage io.sluice.node.model;";
        String infoPath = type.folder() + "/package-info.java";

        assertThat(SourceRules.barePackages(List.of(type))).hasSize(1);
        assertThat(SourceRules.barePackages(List.of(type, new Source(infoPath, "package io.sluice.node.model;"))))
                .hasSize(1);
        assertThat(SourceRules.barePackages(List.of(type, new Source(infoPath, described))))
                .isEmpty();
    }

    @Test
    void aDecisionOutsideTheIndexIsCaught() {
        Source index = new Source("node/docs/adr/README.md", "[0001](0001-first.md) [0003](0003-gone.md)");

        assertThat(SourceRules.lostDecisions(List.of(index, decision("0001-first.md"), decision("0002-second.md"))))
                .containsExactly("0002-second.md: not in README.md", "0003-gone.md: listed, not there");
        assertThat(SourceRules.lostDecisions(List.of(index, decision("0001-first.md"), decision("0001-other.md"))))
                .contains("0001: used twice");
    }

    private static List<Source> java(String text) {
        return List.of(new Source(PATH, text));
    }

    private static Source decision(String name) {
        return new Source("node/docs/adr/" + name, "");
    }
}
