package io.sluice.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.Server;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import io.sluice.api.v1.AddTabletsRequest;
import io.sluice.api.v1.AddTabletsResponse;
import io.sluice.api.v1.AdminServiceGrpc;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class ServiceClientTest {
    private final List<String> requestIds = new CopyOnWriteArrayList<>();
    private final Server server;
    private final SluiceClient client;

    ServiceClientTest() throws IOException {
        var failsEveryOtherAttempt = new AdminServiceGrpc.AdminServiceImplBase() {
            @Override
            public void addTablets(AddTabletsRequest request, StreamObserver<AddTabletsResponse> out) {
                requestIds.add(request.getRequestId());
                if (requestIds.size() % 2 == 1) {
                    out.onError(Status.UNAVAILABLE.asRuntimeException());
                    return;
                }
                out.onNext(AddTabletsResponse.getDefaultInstance());
                out.onCompleted();
            }
        };
        server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .addService(failsEveryOtherAttempt)
                .build()
                .start();
        client = SluiceClient.builder("127.0.0.1:" + server.getPort()).build();
    }

    @AfterEach
    void stop() {
        client.close();
        server.shutdownNow();
    }

    @Test
    void eachCallHasOneRequestIdForAllItsAttempts() {
        client.services().call(AdminServiceGrpc.getAddTabletsMethod());
        client.services().call(AdminServiceGrpc.getAddTabletsMethod());

        String first = requestIds.get(0);
        String second = requestIds.get(2);
        assertThat(requestIds).containsExactly(first, first, second, second).doesNotContain("");
        assertThat(first).isNotEqualTo(second);
    }

    @Test
    void theCallersRequestIdStays() {
        var request = AddTabletsRequest.newBuilder().setRequestId("mine").build();

        client.services().call(AdminServiceGrpc.getAddTabletsMethod(), request);

        assertThat(requestIds).containsExactly("mine", "mine");
    }

    @Test
    void aRefusalIsRejected() {
        assertThatThrownBy(() -> client.services().call(AdminServiceGrpc.getListNodesMethod()))
                .isInstanceOf(SluiceException.Rejected.class);
    }
}
