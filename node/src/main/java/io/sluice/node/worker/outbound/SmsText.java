package io.sluice.node.worker.outbound;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** A text in the GSM alphabet with one byte for each septet, or in UCS-2 if it has other characters (TS 23.038). */
final class SmsText {
    private static final char ESCAPE = 0x1b;
    private static final String ALPHABET =
            "@£$¥èéùìòÇ\nØø\rÅåΔ_ΦΓΛΩΠΨΣΘΞ" + ESCAPE + "ÆæßÉ !\"#¤%&'()*+,-./0123456789:;<=>?"
                    + "¡ABCDEFGHIJKLMNOPQRSTUVWXYZÄÖÑÜ§¿abcdefghijklmnopqrstuvwxyzäöñüà";

    /** Each is written as an escape and the character below it. */
    private static final String EXTENDED = "\f^{}\\[~]|€";

    private static final String EXTENDED_AS = "\nΛ()/<=>¡e";

    private final boolean gsm;
    private final List<byte[]> characters;

    SmsText(String text) {
        gsm = text.chars().allMatch(one -> one != ESCAPE && (ALPHABET + EXTENDED).indexOf(one) >= 0);
        characters = text.codePoints()
                .mapToObj(
                        gsm ? SmsText::septets : one -> Character.toString(one).getBytes(StandardCharsets.UTF_16BE))
                .toList();
    }

    boolean isGsm() {
        return gsm;
    }

    boolean fitsOneSms() {
        return whole().length <= (gsm ? 160 : 140);
    }

    byte[] whole() {
        return split(Integer.MAX_VALUE).get(0);
    }

    /** Each begins with the header by which a phone joins them (TS 23.040, 9.2.3.24.1). */
    List<byte[]> parts(byte reference) {
        List<byte[]> bodies = split(gsm ? 153 : 134);
        List<byte[]> parts = new ArrayList<>();
        for (byte[] body : bodies) {
            byte[] header = {5, 0, 3, reference, (byte) bodies.size(), (byte) (parts.size() + 1)};
            parts.add(ByteBuffer.allocate(header.length + body.length)
                    .put(header)
                    .put(body)
                    .array());
        }
        return parts;
    }

    private List<byte[]> split(int bytesMax) {
        List<byte[]> pieces = new ArrayList<>();
        ByteArrayOutputStream piece = new ByteArrayOutputStream();
        for (byte[] character : characters) {
            if (piece.size() + character.length > bytesMax) {
                pieces.add(piece.toByteArray());
                piece.reset();
            }
            piece.writeBytes(character);
        }
        pieces.add(piece.toByteArray());
        return pieces;
    }

    private static byte[] septets(int character) {
        int extended = EXTENDED.indexOf(character);
        return extended < 0
                ? new byte[] {(byte) ALPHABET.indexOf(character)}
                : new byte[] {ESCAPE, (byte) ALPHABET.indexOf(EXTENDED_AS.charAt(extended))};
    }
}
