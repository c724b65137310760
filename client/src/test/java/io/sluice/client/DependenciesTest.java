package io.sluice.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A program that uses the client gets neither a logging binding nor a command line with it. */
final class DependenciesTest {
    private static final Pattern DEPENDENCY = Pattern.compile("<dependency>(.*?)</dependency>", Pattern.DOTALL);
    private static final Pattern ARTIFACT = Pattern.compile("<artifactId>(.*?)</artifactId>");
    private static final List<String> FOR_THE_COMMAND_LINE =
            List.of("picocli", "jackson-databind", "logback-classic", "jul-to-slf4j", "s3", "url-connection-client");

    @Test
    void whatTheCommandLineNeedsIsOptional() throws Exception {
        List<String> optional = new ArrayList<>();
        Matcher dependencies = DEPENDENCY.matcher(Files.readString(Path.of("pom.xml")));
        while (dependencies.find()) {
            Matcher artifact = ARTIFACT.matcher(dependencies.group(1));
            if (dependencies.group(1).contains("<optional>true</optional>") && artifact.find()) {
                optional.add(artifact.group(1));
            }
        }

        assertThat(optional).containsExactlyInAnyOrderElementsOf(FOR_THE_COMMAND_LINE);
    }

    @Test
    void nothingElseNeedsIt() throws Exception {
        Path classes = Path.of(SluiceClient.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        try (Stream<Path> files = Files.walk(classes)) {
            List<Path> others = files.filter(file -> file.toString().endsWith(".class"))
                    .filter(file -> !file.startsWith(classes.resolve("io/sluice/client/cli")))
                    .toList();

            assertThat(others)
                    .isNotEmpty()
                    .allSatisfy(file -> assertThat(Files.readString(file, StandardCharsets.ISO_8859_1))
                            .doesNotContain(
                                    "picocli/",
                                    "software/amazon/",
                                    "com/fasterxml/",
                                    "ch/qos/logback/",
                                    "org/slf4j/bridge/"));
        }
    }
}
