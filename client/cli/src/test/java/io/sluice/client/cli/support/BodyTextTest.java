package io.sluice.client.cli.support;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class BodyTextTest {
    @Test
    void anEmptyFileDoesNotClearASetting(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("filter.json"), "\r\n");

        assertThatThrownBy(() -> BodyText.settings(Map.of("FilterPolicy", "@" + file)))
                .hasMessageEndingWith("filter.json is empty");
        assertThat(BodyText.settings(Map.of("FilterPolicy", ""))).containsEntry("FilterPolicy", "");
    }
}
