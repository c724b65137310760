package io.sluice.node.golden;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.node.model.Format;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A gate is a constant of {@link Format} that the rules ask for. Each has a script of its name, which is played in the
 * format before it and in its own. Results that differ begin with "before 7:" and "since 7:".
 */
final class FormatGateTest {
    private static final Path SCRIPTS = Golden.resources().resolve("format");
    private static final Path RULES = Golden.node().resolve("src/main/java/io/sluice/node/machine");
    private static final Pattern CONSTANT = Pattern.compile("\\bFormat\\.([A-Z_]+)\\b");

    static SortedSet<String> gates() throws IOException {
        SortedSet<String> gates = new TreeSet<>();
        try (Stream<Path> paths = Files.walk(RULES)) {
            paths.filter(Files::isRegularFile)
                    .flatMap(path -> Golden.lines(path).stream())
                    .flatMap(line -> CONSTANT.matcher(line).results())
                    .forEach(match -> gates.add(match.group(1)));
        }
        gates.removeAll(Set.of("FIRST", "LOWEST_SERVED", "NEWEST"));
        return gates;
    }

    @Test
    void eachGateHasAScriptAndEachScriptAGate() throws IOException {
        try (Stream<Path> scripts = Files.list(SCRIPTS)) {
            assertThat(scripts)
                    .containsExactlyInAnyOrderElementsOf(
                            gates().stream().map(FormatGateTest::scriptOf).toList());
        }
    }

    @ParameterizedTest
    @MethodSource("gates")
    void theResultsChangeAtTheGateAndStaySo(String gate) throws ReflectiveOperationException {
        int format = Format.class.getField(gate).getInt(null);
        Script script = Script.read(scriptOf(gate));
        Stage before = new Stage(format - 1);
        Stage since = new Stage(format);
        Stage newest = new Stage(Format.NEWEST);

        String played = script.text(step -> {
            List<String> results = since.play(step.actions());
            assertThat(newest.play(step.actions()))
                    .as("%s in the newest format", step.actions())
                    .isEqualTo(results);
            return compared(before.play(step.actions()), results, format);
        });

        Golden.check(script.path(), played);
        assertThat(played).as("a result that differs").containsPattern("(?m)^(before|since) \\d+: ");
    }

    private static Path scriptOf(String gate) {
        return SCRIPTS.resolve(gate.toLowerCase(Locale.ROOT).replace('_', '-') + ".txt");
    }

    /** The lines with which both results begin or end are written once. */
    private static List<String> compared(List<String> before, List<String> since, int format) {
        int head = equalLines(before, since);
        List<String> oldRest = before.subList(head, before.size());
        List<String> newRest = since.subList(head, since.size());
        int tail = equalLines(oldRest.reversed(), newRest.reversed());

        List<String> lines = new ArrayList<>(since.subList(0, head));
        oldRest.subList(0, oldRest.size() - tail).forEach(line -> lines.add("before " + format + ": " + line));
        newRest.subList(0, newRest.size() - tail).forEach(line -> lines.add("since " + format + ":  " + line));
        lines.addAll(since.subList(since.size() - tail, since.size()));
        return lines;
    }

    private static int equalLines(List<String> one, List<String> other) {
        int count = 0;
        while (count < Math.min(one.size(), other.size()) && one.get(count).equals(other.get(count))) {
            count++;
        }
        return count;
    }
}
