package io.sluice.client.cli.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Server;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import io.sluice.api.v1.AccessKeyInfo;
import io.sluice.api.v1.AdminServiceGrpc;
import io.sluice.api.v1.ListAccessKeysRequest;
import io.sluice.api.v1.ListAccessKeysResponse;
import io.sluice.client.SluiceClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class KeyCommandsTest {
    @Test
    void listsTheKeysOfAllPages() throws IOException {
        var node = new AdminServiceGrpc.AdminServiceImplBase() {
            @Override
            public void listAccessKeys(ListAccessKeysRequest request, StreamObserver<ListAccessKeysResponse> out) {
                boolean last = request.getNextToken().equals("second");
                var page = ListAccessKeysResponse.newBuilder().setNextToken(last ? "" : "second");
                page.addKeysBuilder().setKeyId(last ? "b" : "a");
                out.onNext(page.build());
                out.onCompleted();
            }
        };
        Server server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .addService(node)
                .build()
                .start();

        try (SluiceClient client =
                SluiceClient.builder("127.0.0.1:" + server.getPort()).build()) {
            assertThat(KeyCommands.list(client)).map(AccessKeyInfo::getKeyId).containsExactly("a", "b");
        } finally {
            server.shutdownNow();
        }
    }
}
