package io.sluice.node.edge.wire;

import com.linecorp.armeria.common.HttpData;
import io.sluice.node.cluster.memory.MemoryBudget;
import io.sluice.node.cluster.memory.MemoryBudget.Reservation;
import io.sluice.node.edge.call.CallMemory;
import io.sluice.node.edge.wire.codec.MalformedInputException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.zip.GZIPInputStream;

/**
 * Decodes request bodies by their {@code Content-Encoding}.
 *
 * @param bytesMax maximum size of a body, both encoded and decoded
 */
record ContentEncodings(int bytesMax) {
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
            byte[] body = plain.readNBytes(bytesMax);
            if (plain.read() >= 0) {
                throw new TooLarge(true);
            }
            if (!memory.tryGrowTo(CallMemory.ofHttpRequest(body.length))) {
                throw MemoryBudget.exhausted();
            }
            return request.withBody(HttpData.wrap(body));
        } catch (IOException broken) {
            throw new MalformedInputException("The body is not gzip");
        }
    }
}
