package io.sluice.node.worker.firehose;

import com.google.common.base.CharMatcher;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;

/** Why a record or a batch has failed, as it is written to error objects, the last error and the log. */
final class Reasons {
    private static final int BYTES_MAX = 256;

    private Reasons() {}

    /** A reason can quote settings or an endpoint, and is repeated for each record. */
    static String shortened(String reason) {
        CharBuffer text = CharBuffer.wrap(CharMatcher.javaIsoControl().replaceFrom(reason, ' '));
        StandardCharsets.UTF_8.newEncoder().encode(text, ByteBuffer.allocate(BYTES_MAX), true);
        return text.flip().toString();
    }
}
