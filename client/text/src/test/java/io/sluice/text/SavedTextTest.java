package io.sluice.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class SavedTextTest {
    private static final String REFUSED =
            "%s is not UTF-8, nor UTF-16 with a byte-order mark: see line %d; save it as UTF-8";
    private static final List<String> TEXTS = List.of("", "x", "a: grün \uFFFD\r\n", "😀é".repeat(20_000));

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void readsTheSameTextInEachEncodingWithAMark(Charset encoding) throws IOException {
        for (String text : TEXTS) {
            assertThat(SavedText.read(saved("\uFEFF" + text, encoding))).isEqualTo(text);
        }
    }

    @Test
    void readsUtf8WithoutAMark() throws IOException {
        for (String text : TEXTS) {
            assertThat(SavedText.read(saved(text, StandardCharsets.UTF_8))).isEqualTo(text);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-16LE", "UTF-16BE", "X-UTF-32LE-BOM", "X-UTF-32BE-BOM"})
    void refusesWhatWouldBecomeAnotherText(Charset encoding) throws IOException {
        Path file = saved("a: 1\n", encoding);

        assertThatThrownBy(() -> SavedText.read(file)).hasMessage(REFUSED, file, 1);
    }

    @Test
    void namesTheFileAndTheLineOfWhatIsNotText() throws IOException {
        Path file = saved("a: 1\n# grün\n", StandardCharsets.ISO_8859_1);

        assertThatThrownBy(() -> SavedText.read(file))
                .isInstanceOf(IOException.class)
                .hasMessage(REFUSED, file, 2);
    }

    @Test
    void givesTheLinesBeforeOneThatIsNoText() throws IOException {
        byte[] content = "one\ntwo\ngrün\n".getBytes(StandardCharsets.ISO_8859_1);
        BufferedReader lines = SavedText.lines("the standard input", new ByteArrayInputStream(content));

        assertThat(lines.readLine()).isEqualTo("one");
        assertThat(lines.readLine()).isEqualTo("two");
        assertThatThrownBy(lines::readLine)
                .isInstanceOf(IOException.class)
                .hasMessage(REFUSED, "the standard input", 3);
    }

    @ParameterizedTest
    @ValueSource(strings = {"1", "12", "123"})
    @Timeout(60)
    void givesAShortLineWhileThePipeStaysOpen(String line) throws IOException {
        try (PipedOutputStream writer = new PipedOutputStream();
                PipedInputStream pipe = new PipedInputStream(writer)) {
            writer.write((line + "\n").getBytes(StandardCharsets.UTF_8));

            assertThat(SavedText.lines("the pipe", pipe).readLine()).isEqualTo(line);
        }
    }

    @Test
    void namesTheFileThatCannotBeRead() throws IOException {
        Path missing = directory.resolve("none");
        Path file = saved("x".repeat(64), StandardCharsets.UTF_8);

        assertThatThrownBy(() -> SavedText.read(missing)).hasMessage("there is no file " + missing);
        assertThatThrownBy(() -> SavedText.read(directory)).hasMessage(directory + " is a directory, not a file");
        assertThat(SavedText.read(file, 64)).hasSize(64);
        assertThatThrownBy(() -> SavedText.read(file, 63)).hasMessage(file + " is larger than 63 bytes");
    }

    private Path saved(String text, Charset encoding) throws IOException {
        return Files.write(directory.resolve("saved.txt"), text.getBytes(encoding));
    }
}
