package io.sluice.client.cli.setting;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.client.cli.firehose.DestinationSettings;
import io.sluice.client.cli.stream.HandlerSettings;
import io.sluice.client.cli.stream.LinkSettings;
import io.sluice.client.cli.stream.StreamSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The manual's tables of settings follow those of the code. */
final class SettingTablesTest {
    @Test
    void theManualHasARowWithEachOptionAndItsKey() throws IOException {
        assertListed("handlers.md", HandlerSettings.TABLE);
        assertListed("links.md", LinkSettings.TABLE);
        assertListed("firehose.md", DestinationSettings.IN_FILES);
        assertThat(page("development.md")).contains(StreamSettings.TABLE.keys());
    }

    private static void assertListed(String page, SettingTable<?> table) throws IOException {
        List<String> lines = page(page).replace("`--no-", "`--").lines().toList();
        for (Setting<?, ?> row : table.rows()) {
            assertThat(lines)
                    .as("%s in %s", row.option(), page)
                    .anyMatch(line -> line.contains("`" + row.option() + "`") && line.contains("`" + row.key()));
        }
    }

    private static String page(String name) throws IOException {
        return Files.readString(Path.of("../../node/docs", name));
    }
}
