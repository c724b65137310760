package io.sluice.client.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

final class LargeFramesTest {
    private static final String NO_SETTINGS = "000000040000000000";
    private static final String FRAMES_OF_256_KIB = "000006040000000000" + "0005" + "00040000";

    @Test
    void aClientAnswersTheSettingsOfANodeWithItsFrameSize() throws IOException {
        try (ServerSocket node = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            ManagedChannel channel = NettyChannelBuilder.forAddress(
                            node.getLocalSocketAddress(), LargeFrames.with(InsecureChannelCredentials.create()))
                    .build();
            channel.getState(true);
            try (Socket socket = node.accept()) {
                socket.setSoTimeout(30_000);
                socket.getOutputStream().write(HexFormat.of().parseHex(NO_SETTINGS));
                socket.shutdownOutput();

                assertThat(HexFormat.of().formatHex(socket.getInputStream().readAllBytes()))
                        .contains(FRAMES_OF_256_KIB);
            } finally {
                channel.shutdownNow();
            }
        }
    }
}
