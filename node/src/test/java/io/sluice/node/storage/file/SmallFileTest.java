package io.sluice.node.storage.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SmallFileTest {
    @TempDir
    private Path folder;

    @Test
    void replacesTheWholeContentAndLeavesNothingBeside() throws IOException {
        Path file = folder.resolve("record");
        SmallFile.write(file, "a longer first text");

        SmallFile.write(file, "second");

        assertThat(file).hasContent("second");
        assertThat(folder.toFile().list()).containsExactly("record");
    }

    @Test
    void keepsTheOldContentWhenTheNewOneCannotBeWritten() throws IOException {
        Path file = folder.resolve("record");
        SmallFile.write(file, "first");
        // Writing to this device fails as on a full disk.
        Files.createSymbolicLink(folder.resolve("record.new"), Path.of("/dev/full"));

        assertThatThrownBy(() -> SmallFile.write(file, "second")).isInstanceOf(IOException.class);

        assertThat(file).hasContent("first");
    }
}
