package io.sluice.node.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Generates the page of settings from {@code node.yaml}, which {@code ReferenceConfigTest} holds to the code. */
final class SettingsReferenceTest {
    private static final Pattern KEY = Pattern.compile("(?<indent>[ -]*)(?<name>\\w+): ?(?<value>.*)");

    /** The entry of a list that is empty by default is shown in a comment. */
    private static final String EXAMPLE = "^(  )?#   ";

    private static final String HEADER = Manual.tableHeader("key", "default", "description");
    private static final String INTRODUCTION = """
            # Settings of a node

            A node reads a YAML file: `sluice-node --config FILE`. The file needs only the keys that you change, and the
            node refuses an unknown key. `--check-config` checks the file without starting the node.
            [node.yaml](../../../deploy/config/node.yaml) is a complete one. A change takes a restart, unless the
            description says otherwise.

            - A duration is a whole number with `ms`, `s`, `m`, `h` or `d`.
            - A size is a whole number with `B`, `KB`, `MB` or `GB`, where 1KB is 1,024 bytes.
            - An environment variable overrides the file: `SLUICE_RAFT_ELECTION_TIMEOUT_MIN` sets
              `raft.electionTimeoutMin`. Write a list on one line: `SLUICE_TOPICS_ALLOWED_NETWORKS='[10.20.0.0/16]'`.
            - `[]` in a key stands for each entry of a list.
            """;

    @Test
    void thePageSaysWhatTheReferenceConfigurationSays() throws IOException {
        StringBuilder page = new StringBuilder(INTRODUCTION + HEADER);
        StringBuilder comment = new StringBuilder();
        String section = "";
        String parent = "";
        for (String given : Files.readAllLines(Manual.ROOT.resolve("deploy/config/node.yaml"))) {
            String line = parent.isEmpty() ? given : given.replaceFirst(EXAMPLE, "    ");
            if (line.strip().startsWith("#")) {
                comment.append(line.strip().substring(1));
                continue;
            }
            String description = Manual.prose(comment.toString());
            comment.setLength(0);
            Matcher key = KEY.matcher(line);
            if (!key.matches()) {
                assertThat(line).as("neither a key nor a comment").isBlank();
            } else if (line.equals(key.group("name") + ":")) {
                section = key.group("name") + ".";
                page.append(("\n## " + key.group("name") + "\n\n" + description).stripTrailing() + "\n" + HEADER);
            } else if (key.group("indent").length() <= 2) {
                if (key.group("indent").isEmpty() && !section.isEmpty()) {
                    section = "";
                    page.append("\n## " + key.group("name") + "\n" + HEADER);
                }
                parent = section + key.group("name");
                page.append(Manual.row("`" + parent + "`", shown(key.group("value"), false), description));
            } else if (!description.isEmpty()) {
                String value = shown(key.group("value"), !line.equals(given) || parent.equals("cluster.members"));
                page.append(Manual.row("`" + parent + "[]." + key.group("name") + "`", value, description));
            }
        }
        Manual.checkReference("settings.md", getClass(), page);
    }

    private static String shown(String value, boolean isExample) {
        return switch (value) {
            case "" -> "";
            case "\"\"", "[]" -> "empty";
            default -> (isExample ? "example: `" : "`") + value + "`";
        };
    }
}
