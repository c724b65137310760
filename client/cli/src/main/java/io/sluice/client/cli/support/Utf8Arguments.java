package io.sluice.client.cli.support;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Restores the command-line arguments as UTF-8. Java decodes them with the locale's charset and replaces unknown
 * characters, so a process without a locale, for example under cron, would send question marks.
 */
public final class Utf8Arguments {
    private static final Path COMMAND_LINE = Path.of("/proc/self/cmdline");
    private static final char REPLACEMENT = '\uFFFD';

    private Utf8Arguments() {}

    /** The command line has bytes that are not valid UTF-8. */
    public static final class NotText extends Exception {
        private static final long serialVersionUID = 1L;

        NotText(String message) {
            super(message);
        }
    }

    /**
     * Returns the arguments as typed.
     *
     * @param decoded the arguments as decoded by Java
     * @throws NotText when an argument is not valid UTF-8
     */
    public static String[] of(String... decoded) throws NotText {
        if (Arrays.stream(decoded).allMatch(word -> word.chars().allMatch(character -> character < 0x80))) {
            return decoded;
        }
        try {
            return decode(Files.readAllBytes(COMMAND_LINE), decoded.length);
        } catch (CharacterCodingException invalid) {
            throw new NotText("the command line is not UTF-8; save the text as UTF-8 in a file, and pass @FILE");
        } catch (IOException elsewhere) {
            // Only Linux exposes the original bytes.
            if (Arrays.stream(decoded).anyMatch(word -> word.indexOf(REPLACEMENT) >= 0)) {
                throw new NotText("the command line has characters that the locale does not support;"
                        + " set LC_ALL=C.UTF-8, or pass @FILE");
            }
            return decoded;
        }
    }

    /** Returns the last {@code count} arguments of a command line whose arguments are terminated by zero bytes. */
    public static String[] decode(byte[] commandLine, int count) throws CharacterCodingException {
        List<String> words = new ArrayList<>();
        int end = commandLine.length - 1;
        while (words.size() < count && end >= 0) {
            int start = end;
            while (start > 0 && commandLine[start - 1] != 0) {
                start--;
            }
            words.add(
                    0,
                    StandardCharsets.UTF_8
                            .newDecoder()
                            .decode(ByteBuffer.wrap(commandLine, start, end - start))
                            .toString());
            end = start - 1;
        }
        return words.toArray(new String[0]);
    }
}
