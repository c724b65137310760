package io.sluice.node.edge.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.linecorp.armeria.common.HttpData;
import com.linecorp.armeria.common.HttpMethod;
import com.linecorp.armeria.common.RequestHeaders;
import com.sun.management.ThreadMXBean;
import io.sluice.node.cluster.memory.MemoryBudget;
import io.sluice.node.edge.wire.codec.MalformedInputException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;

/** Bodies that are larger than they look. */
final class ContentEncodingsTest {
    private static final int BYTES_MAX = 1 << 20;

    private final ContentEncodings encodings = new ContentEncodings(BYTES_MAX);

    private static WireRequest zipped(int bytes) throws IOException {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (GZIPOutputStream zip = new GZIPOutputStream(packed)) {
            byte[] some = new byte[1 << 16];
            for (int left = bytes; left > 0; left -= some.length) {
                zip.write(some, 0, Math.min(left, some.length));
            }
        }
        return coded("gzip", packed.toByteArray());
    }

    private static WireRequest coded(String encoding, byte[] body) {
        RequestHeaders headers = RequestHeaders.of(HttpMethod.POST, "/", "content-encoding", encoding);
        return new WireRequest(headers, "/", "", HttpData.wrap(body));
    }

    @Test
    void theLimitHoldsForWhatIsMeant() throws Exception {
        assertThat(decoded(encodings, zipped(BYTES_MAX)).body().length()).isEqualTo(BYTES_MAX);
        assertThatThrownBy(() -> decoded(encodings, zipped(BYTES_MAX + 1)))
                .isInstanceOf(ContentEncodings.TooLarge.class);
    }

    @Test
    void aBombTakesNoMoreMemoryThanABodyMayHave() throws Exception {
        WireRequest bomb = zipped(64 * BYTES_MAX);
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();

        assertThatThrownBy(() -> decoded(encodings, bomb)).isInstanceOf(ContentEncodings.TooLarge.class);

        assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(8L * BYTES_MAX);
    }

    @Test
    void noOtherPackingIsTaken() throws Exception {
        assertThatThrownBy(() -> decoded(encodings, coded("deflate", new byte[0])))
                .isInstanceOf(MalformedInputException.class);
        assertThatThrownBy(() -> decoded(encodings, coded("gzip, gzip", new byte[0])))
                .isInstanceOf(MalformedInputException.class);
        assertThatThrownBy(() -> decoded(encodings, coded("gzip", new byte[0])))
                .isInstanceOf(MalformedInputException.class);
        assertThat(decoded(encodings, coded("identity", new byte[3])).body().length())
                .isEqualTo(3);
    }

    private static WireRequest decoded(ContentEncodings encodings, WireRequest request)
            throws MalformedInputException, ContentEncodings.TooLarge {
        return encodings.decoded(request, MemoryBudget.ofHeap().open(""));
    }
}
