package org.apache.ratis.util;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;
import java.util.zip.Checksum;

/**
 * The checksum of Raft log entries, computed by the processor's CRC instruction. Ratis has no setting for it, so this
 * class takes the place of Ratis's class of the same name, which costs a follower up to 15 % of its CPU. Both compute
 * CRC-32C: logs are the same whichever comes first on the class path.
 */
public final class PureJavaCrc32C implements Checksum {
    private final CRC32C crc = new CRC32C();

    public PureJavaCrc32C() {}

    @Override
    public void update(int value) {
        crc.update(value);
    }

    @Override
    public void update(byte[] bytes, int offset, int length) {
        crc.update(bytes, offset, length);
    }

    /** Leaves the buffer's position alone, as Ratis's class does. */
    @Override
    public void update(ByteBuffer bytes) {
        crc.update(bytes.duplicate());
    }

    @Override
    public long getValue() {
        return crc.getValue();
    }

    @Override
    public void reset() {
        crc.reset();
    }
}
