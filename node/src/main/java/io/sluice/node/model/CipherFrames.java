package io.sluice.node.model;

import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.function.Consumer;

/**
 * The outside of an encrypted payload: a row of frames, each a protobuf field that plain payloads never have. A frame
 * begins with a version byte and the id of its key.
 */
public final class CipherFrames {
    public static final int FIELD = 15;
    public static final int TAG = FIELD << 3 | 2;
    public static final int KEY_ID_END = 5;

    private CipherFrames() {}

    public static boolean isEncrypted(Bytes payload) {
        return payload.size() > 0 && payload.buffer().get() == TAG;
    }

    /** Reports the key of each frame, up to the first that is malformed. */
    public static void forEachKey(Bytes payload, Consumer<String> keys) {
        ByteBuffer in = payload.buffer();
        while (in.hasRemaining() && in.get() == TAG) {
            int length = length(in);
            if (length < KEY_ID_END || length > in.remaining()) {
                return;
            }
            keys.accept(HexFormat.of().toHexDigits(in.getInt(in.position() + 1)));
            in.position(in.position() + length);
        }
    }

    private static int length(ByteBuffer in) {
        int length = 0;
        for (int shift = 0; shift < Integer.SIZE && in.hasRemaining(); shift += 7) {
            byte next = in.get();
            length |= (next & 0x7f) << shift;
            if (next >= 0) {
                return length;
            }
        }
        return -1;
    }
}
