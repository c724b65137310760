package io.sluice.text;

import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.FilterReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.SequenceInputStream;
import java.nio.charset.Charset;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.apache.commons.io.ByteOrderMark;
import org.apache.commons.io.input.BOMInputStream;
import org.apache.commons.io.input.CloseShieldInputStream;
import org.jspecify.annotations.Nullable;

/**
 * Reads text as editors and shells save it: UTF-8, or the UTF-16 that a byte-order mark names. The mark is removed, and
 * line ends are kept. Every IOException names the file and the problem.
 */
public final class SavedText {
    /** 16 MiB, more than any message, policy or list of certificates needs. */
    public static final int FILE_BYTES_MAX = 16 << 20;

    /** Stands for invalid bytes. No text has it, but UTF-16 without a mark does when it is read as UTF-8. */
    private static final String NO_TEXT = "\0";

    private SavedText() {}

    public static String read(Path file) throws IOException {
        return read(file, FILE_BYTES_MAX);
    }

    public static String read(Path file, int bytesMax) throws IOException {
        return read(file.toString(), new ByteArrayInputStream(bytes(file, bytesMax)));
    }

    /** @param name what errors call the stream */
    public static String read(String name, InputStream in) throws IOException {
        return checked(name, decoding(in).readAllAsString(), 1);
    }

    /** For {@code readLine}, which returns each line when it has arrived, and fails at the first that is no text. */
    public static BufferedReader lines(String name, InputStream in) throws IOException {
        return new BufferedReader(decoding(in)) {
            private long number;

            @Override
            public @Nullable String readLine() throws IOException {
                String line = super.readLine();
                return line == null ? null : checked(name, line, ++number);
            }
        };
    }

    /** For a parser that reads into an array. It gets all text before the first invalid byte, and then the error. */
    public static Reader stream(String name, InputStream in) throws IOException {
        return new FilterReader(decoding(in)) {
            private long line = 1;
            private boolean invalid;

            @Override
            public int read(char[] chars, int offset, int length) throws IOException {
                int count = invalid ? 0 : super.read(chars, offset, length);
                int valid = 0;
                while (valid < count && chars[offset + valid] != NO_TEXT.charAt(0)) {
                    line += chars[offset + valid++] == '\n' ? 1 : 0;
                }
                invalid |= valid < count;
                if (invalid && valid == 0) {
                    throw noText(name, line);
                }
                return Math.min(valid, count);
            }
        };
    }

    /** Accepts invalid bytes, because PEM allows any text around its blocks. They become zeros. */
    public static String pem(byte[] content) throws IOException {
        return decoding(new ByteArrayInputStream(content)).readAllAsString();
    }

    /** Reads a file without decoding it. */
    public static byte[] bytes(Path file, int bytesMax) throws IOException {
        try (InputStream in = open(file)) {
            byte[] bytes = in.readNBytes(bytesMax + 1);
            if (bytes.length > bytesMax) {
                throw new IOException(file + " is larger than " + bytesMax + " bytes");
            }
            return bytes;
        }
    }

    /** Opens a file of any size without decoding it. */
    public static InputStream open(Path file) throws IOException {
        if (Files.isDirectory(file)) {
            throw new IOException(file + " is a directory, not a file");
        }
        try {
            return Files.newInputStream(file);
        } catch (NoSuchFileException missing) {
            throw new IOException("there is no file " + file, missing);
        } catch (AccessDeniedException denied) {
            throw new IOException(file + " cannot be read: permission denied", denied);
        }
    }

    private static Reader decoding(InputStream in) throws IOException {
        // The library gets only what has arrived: it would hold a short first line back until a pipe has more.
        byte[] begin = new byte[ByteOrderMark.UTF_8.length()];
        BOMInputStream unmarked = BOMInputStream.builder()
                .setInputStream(new ByteArrayInputStream(begin, 0, Math.max(0, in.read(begin))))
                .setByteOrderMarks(ByteOrderMark.UTF_8, ByteOrderMark.UTF_16LE, ByteOrderMark.UTF_16BE)
                .get();
        Charset charset = unmarked.hasBOM() ? Charset.forName(unmarked.getBOMCharsetName()) : StandardCharsets.UTF_8;
        return new InputStreamReader(
                new SequenceInputStream(unmarked, CloseShieldInputStream.wrap(in)),
                charset.newDecoder().onMalformedInput(CodingErrorAction.REPLACE).replaceWith(NO_TEXT));
    }

    private static String checked(String name, String text, long firstLine) throws IOException {
        int invalid = text.indexOf(NO_TEXT);
        if (invalid < 0) {
            return text;
        }
        throw noText(name, firstLine + text.substring(0, invalid + 1).lines().count() - 1);
    }

    private static IOException noText(String name, long line) {
        return new IOException(
                name + " is not UTF-8, nor UTF-16 with a byte-order mark: see line " + line + "; save it as UTF-8");
    }
}
