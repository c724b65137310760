package io.sluice.node.edge.wire;

import com.linecorp.armeria.common.HttpData;
import io.sluice.node.api.call.CallMemory;
import io.sluice.node.cluster.memory.MemoryBudget;
import io.sluice.node.cluster.memory.MemoryBudget.Reservation;
import io.sluice.node.edge.wire.codec.MalformedInputException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.zip.GZIPInputStream;

/**
 * Decodes request bodies by their {@code Content-Encoding}.
 *
 * @param bytesMax maximum size of a body, both encoded and decoded
 */
record ContentEncodings(int bytesMax) {
    private static final int STEP_BYTES = 64 << 10;

    /** The body exceeds the maximum size. */
    static final class TooLarge extends Exception {
        private static final long serialVersionUID = 1L;

        /** Whether the whole body was read, so that the connection can be reused. */
        final boolean read;

        TooLarge(boolean read) {
            super("too large", null, false, false);
            this.read = read;
        }
    }

    /** The same request with its body decoded. Throws {@link MemoryBudget#exhausted} if that gets no memory. */
    WireRequest decoded(WireRequest request, Reservation memory) throws MalformedInputException, TooLarge {
        String encoding = request.header("content-encoding").orElse("identity");
        if (encoding.equalsIgnoreCase("identity")) {
            return request;
        }
        if (!encoding.equalsIgnoreCase("gzip")) {
            throw new MalformedInputException("Content-Encoding may be gzip or identity");
        }
        try (InputStream plain =
                new GZIPInputStream(new ByteArrayInputStream(request.body().array()))) {
            ByteArrayOutputStream body = new ByteArrayOutputStream();
            for (byte[] part = plain.readNBytes(STEP_BYTES); part.length > 0; part = plain.readNBytes(STEP_BYTES)) {
                int bytes = body.size() + part.length;
                if (bytes > bytesMax) {
                    throw new TooLarge(true);
                }
                if (!memory.tryGrowTo(CallMemory.ofHttpRequest(bytes))) {
                    throw MemoryBudget.exhausted();
                }
                body.writeBytes(part);
            }
            return request.withBody(HttpData.wrap(body.toByteArray()));
        } catch (IOException broken) {
            throw new MalformedInputException("The body is not gzip");
        }
    }
}
