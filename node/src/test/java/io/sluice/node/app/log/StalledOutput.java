package io.sluice.node.app.log;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.util.concurrent.Uninterruptibles;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.util.List;
import java.util.concurrent.CountDownLatch;

/** An output whose writes wait until its reader is back. */
public final class StalledOutput extends OutputStream {
    private final CountDownLatch reading = new CountDownLatch(1);
    private final ByteArrayOutputStream read = new ByteArrayOutputStream();

    public void resume() {
        reading.countDown();
    }

    public List<String> lines() {
        return read.toString(UTF_8).lines().toList();
    }

    @Override
    public void write(int value) {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) {
        Uninterruptibles.awaitUninterruptibly(reading);
        read.write(bytes, offset, length);
    }
}
