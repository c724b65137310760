package io.sluice.node.raft.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.BytesValue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class FramesTest {
    private final List<Frame> read = new ArrayList<>();
    private final EmbeddedChannel channel = new EmbeddedChannel(new Frames() {
        @Override
        void frame(ChannelHandlerContext context, int type, long call, byte[] bytes) {
            read.add(new Frame(type, call, ByteString.copyFrom(bytes)));
        }
    });

    private record Frame(int type, long call, ByteString body) {}

    @Test
    void framesAreReadWholeHoweverTheirBytesArrive() {
        for (int seed = 0; seed < 200; seed++) {
            Random random = new Random(seed);
            List<Frame> written = new ArrayList<>();
            ByteBuf bytes = Unpooled.buffer();
            for (int count = random.nextInt(10); count > 0; count--) {
                byte[] content = new byte[random.nextInt(1 << random.nextInt(16))];
                random.nextBytes(content);
                BytesValue body = BytesValue.of(ByteString.copyFrom(content));
                Frame frame = new Frame(random.nextInt(100), random.nextLong(), body.toByteString());
                ByteBuf encoded = Frames.encode(ByteBufAllocator.DEFAULT, frame.type, frame.call, body);
                bytes.writeBytes(encoded);
                encoded.release();
                written.add(frame);
            }
            read.clear();
            while (bytes.isReadable()) {
                int step = 1 + random.nextInt(1 << random.nextInt(16));
                channel.writeInbound(bytes.readBytes(Math.min(step, bytes.readableBytes())));
            }
            assertThat(read).as("seed %d", seed).isEqualTo(written);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, Frames.BODY_BYTES_MAX + 1})
    void aLengthBeyondTheLimitIsRefusedBeforeAnythingIsAllocated(int length) {
        ByteBuf header =
                Unpooled.buffer().writeInt(length).writeByte(Frames.REPLY).writeLong(1);

        assertThatThrownBy(() -> channel.writeInbound(header)).hasMessage("a frame claims " + length + " bytes");
    }
}
