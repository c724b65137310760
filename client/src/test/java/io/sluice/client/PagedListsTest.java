package io.sluice.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.BindableService;
import io.grpc.Server;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import io.sluice.api.v1.ListDeadLetterGroupsRequest;
import io.sluice.api.v1.ListDeadLetterGroupsResponse;
import io.sluice.api.v1.QueueServiceGrpc;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The client joins pages. A real node begins a second one only after 1,000 keys or 100,000 dead letters. */
@Timeout(60)
final class PagedListsTest {

    @Test
    void addsUpTheDeadLettersOfAllPages() throws IOException {
        var node = new QueueServiceGrpc.QueueServiceImplBase() {
            @Override
            public void listDeadLetterGroups(
                    ListDeadLetterGroupsRequest request, StreamObserver<ListDeadLetterGroupsResponse> out) {
                var page = ListDeadLetterGroupsResponse.newBuilder();
                if (request.getCursor().equals("second")) {
                    page.addGroups(deadLetter("timeout", "c", 3));
                } else {
                    page.addGroups(deadLetter("card", "a", 1)).addGroups(deadLetter("timeout", "b", 2));
                    page.setCursor("second").setMore(true);
                }
                out.onNext(page.build());
                out.onCompleted();
            }
        };

        List<DeadLetterGroup> counts =
                ask(node, client -> client.deadLetters().groups("dead", DeadLetterSelection.ALL));

        assertThat(counts)
                .containsExactly(
                        new DeadLetterGroup(
                                "timeout",
                                "orders",
                                2,
                                Instant.ofEpochMilli(2),
                                Instant.ofEpochMilli(3),
                                List.of("b", "c")),
                        new DeadLetterGroup(
                                "card", "orders", 1, Instant.ofEpochMilli(1), Instant.ofEpochMilli(1), List.of("a")));
    }

    private static io.sluice.api.v1.DeadLetterGroup deadLetter(String reason, String messageId, long diedMillis) {
        return io.sluice.api.v1.DeadLetterGroup.newBuilder()
                .setReason(reason)
                .setSourceQueue("orders")
                .setCount(1)
                .setFirstTimestamp(diedMillis)
                .setLastTimestamp(diedMillis)
                .addMessageIds(messageId)
                .build();
    }

    private static <T> T ask(BindableService node, Function<SluiceClient, T> call) throws IOException {
        Server server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .addService(node)
                .build()
                .start();
        try (SluiceClient client =
                SluiceClient.builder("127.0.0.1:" + server.getPort()).build()) {
            return call.apply(client);
        } finally {
            server.shutdownNow();
        }
    }
}
