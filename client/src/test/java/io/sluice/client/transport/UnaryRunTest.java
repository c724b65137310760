package io.sluice.client.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.MethodDescriptor;
import io.sluice.api.v1.ListQueuesRequest;
import io.sluice.api.v1.ListQueuesResponse;
import io.sluice.api.v1.QueueServiceGrpc;
import io.sluice.client.fake.FakeCluster;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

final class UnaryRunTest {
    private static final MethodDescriptor<ListQueuesRequest, ListQueuesResponse> LIST =
            QueueServiceGrpc.getListQueuesMethod();
    private static final CallSpec LONG_POLL = new CallSpec("", Duration.ofMinutes(1), Duration.ofSeconds(1));

    @Test
    void aLongPollIsRetriedIfAnotherCallGivesUpItsNodeWhileItIsSent() throws IOException {
        try (FakeCluster cluster = FakeCluster.start(1);
                Connections connections = new Connections(
                        TransportConfig.of(List.of(Address.parse(cluster.node(1).address()))), List.of())) {
            list(connections, LIST); // connects, so that the next call is sent on this thread
            AtomicBoolean doubted = new AtomicBoolean();

            ListQueuesResponse response = list(connections, whileSending(() -> {
                if (!doubted.getAndSet(true)) {
                    connections.doubt(connections.pick("", null), "");
                }
            }));

            assertThat(doubted).isTrue();
            assertThat(response.getQueueUrlsList()).isEmpty();
        }
    }

    private static ListQueuesResponse list(
            Connections connections, MethodDescriptor<ListQueuesRequest, ListQueuesResponse> method) {
        var run = new UnaryRun<>(connections, method, ListQueuesRequest.getDefaultInstance(), LONG_POLL);
        run.attempt();
        return run.result().join();
    }

    private static MethodDescriptor<ListQueuesRequest, ListQueuesResponse> whileSending(Runnable action) {
        return LIST.toBuilder()
                .setRequestMarshaller(new MethodDescriptor.Marshaller<>() {
                    @Override
                    public InputStream stream(ListQueuesRequest request) {
                        action.run();
                        return LIST.streamRequest(request);
                    }

                    @Override
                    public ListQueuesRequest parse(InputStream bytes) {
                        return LIST.parseRequest(bytes);
                    }
                })
                .build();
    }
}
