package io.sluice.node.arch;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The scripts that users run need nothing that the bash 3.2 and the BSD tools of macOS lack. */
final class PortableScriptsTest {
    private static final Pattern UNPORTABLE = Pattern.compile(String.join(
            "|",
            // Bash 4 and later.
            "(?<![$\\\\\\w])[@+!?*]\\([^()]*\\)",
            "\\b(mapfile|readarray|coproc|wait -n|EPOCH\\w+|BASHPID|globstar)\\b",
            "\\b(declare|local) -\\w*[Agnlu]",
            "\\$\\{\\w+(\\^|,|@[QEPAa]|\\[-)",
            "\\[\\[ -v |&>>|\\|&|;;&|\\{\\w+\\}[<>]",
            // GNU's tools.
            "\\b(sed -[a-zA-Z]*[irz]|grep -[a-zA-Z]*P|install -D|cp -\\w*[al]|sort -V|date -d|stat -c|xargs -r)\\b",
            "\\b(timeout|realpath|nproc|tac|sha256sum|flock|setsid) ",
            "readlink -f(?! \\S+ 2>/dev/null)"));

    @ParameterizedTest
    @ValueSource(
            strings = {
                "mvnw",
                "deploy/package",
                "deploy/version",
                "deploy/sluice",
                "deploy/sluice-node",
                "deploy/launcher/java.bash",
                "deploy/launcher/health.bash",
                "deploy/launcher/train.bash"
            })
    void itRunsOnAMac(String script) throws IOException {
        assertThat(Files.readAllLines(Source.root().resolve(script))).noneMatch(PortableScriptsTest::isUnportable);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "[[ $1 != *@(-h|--help)* ]]",
                "declare -A host",
                "echo ${name^^}",
                "mapfile -t lines",
                "sed -i s/a/b/ f",
                "self=$(readlink -f $0)",
                "a |& b"
            })
    void whatAMacLacksIsCaught(String line) {
        assertThat(isUnportable(line)).isTrue();
    }

    /** Comments and quoted patterns do not count. */
    private static boolean isUnportable(String line) {
        return UNPORTABLE
                .matcher(line.replaceAll("'[^']*'", "''").replaceAll("(^|\\s)# .*", ""))
                .find();
    }
}
