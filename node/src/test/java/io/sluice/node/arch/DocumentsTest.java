package io.sluice.node.arch;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What the documents say about the build and the code is what those say. */
final class DocumentsTest {
    private static final Pattern VERSION = Pattern.compile("<([a-z.]+)\\.version>([^<$]+)</");
    private static final Pattern NAME = Pattern.compile("\\b(?:[A-Z][a-z0-9]+){2,}\\b");
    private static final Pattern NAME_AS_CODE = Pattern.compile("`(" + NAME + ")[`.]");

    @Test
    void everyPinnedVersionHasItsReasonInTheTableOfDependencies() throws IOException {
        String build = Files.readString(Source.root().resolve("pom.xml"));
        String table = Files.readString(Source.root().resolve("node/docs/contributing.md"));

        assertThat(missing(build, table)).isEmpty();
    }

    @Test
    void aVersionWithoutAReasonIsCaught() {
        String build = "<grpc.version>1.2</grpc.version> <netty.version>4.0</netty.version>";

        assertThat(missing(build, "| grpc | 1.2 | the wire |\n| netty | 4.1 | |"))
                .containsExactly("netty 4.0");
    }

    @Test
    void thePagesAboutTheCodeNameNoClassThatIsGone() {
        Set<String> known = Stream.of("proto", "client", "node/src", "cluster-tests/src", "deploy/runbooks")
                .flatMap(folder -> Source.under(Source.root().resolve(folder)))
                .filter(source -> !source.path().contains("/target/"))
                .flatMap(source -> NAME.matcher(source.text()).results().map(MatchResult::group))
                .collect(Collectors.toSet());

        assertThat(Source.under(Source.root().resolve("node/docs"))
                        .filter(page -> page.path().matches(".*/(architecture|contributing|(adr|internals)/.*)\\.md"))
                        .flatMap(page -> NAME_AS_CODE.matcher(page.text()).results())
                        .map(name -> name.group(1)))
                .contains("RaftHost")
                .filteredOn(name -> !known.contains(name))
                .isEmpty();
    }

    private static List<String> missing(String build, String table) {
        return VERSION.matcher(build)
                .results()
                .filter(pin -> table.lines().noneMatch(line -> names(line, pin)))
                .map(pin -> pin.group(1) + " " + pin.group(2))
                .toList();
    }

    private static boolean names(String line, MatchResult pin) {
        return line.startsWith("| " + pin.group(1) + " | " + pin.group(2) + " | ");
    }
}
