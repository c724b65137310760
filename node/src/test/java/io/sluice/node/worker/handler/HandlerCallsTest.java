package io.sluice.node.worker.handler;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.net.InetAddresses;
import io.sluice.node.cluster.memory.MemoryBudget;
import io.sluice.node.leader.topic.OutboundConnections;
import io.sluice.node.worker.outbound.AddressGuard;
import io.sluice.node.worker.outbound.HandlerClient;
import io.sluice.node.worker.outbound.NoProviders;
import io.sluice.node.worker.outbound.ProviderClients;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;

final class HandlerCallsTest {
    @Test
    void aServerThatDoesNotReadKeepsBackOnlyTheLargeRequestsOfOtherPipes() throws IOException {
        try (ServerSocket busy = new ServerSocket(0, 10, InetAddresses.forString("127.0.0.1"));
                ProviderClients clients =
                        new ProviderClients(NoProviders.CONFIG, new AddressGuard(List.of("127.0.0.1")))) {
            HandlerCalls calls =
                    new HandlerCalls(clients::handlers, new OutboundConnections(100), new MemoryBudget(64 << 20));
            URI url = URI.create("http://127.0.0.1:" + busy.getLocalPort());
            IntFunction<Optional<HandlerClient.Call>> post =
                    bytes -> calls.post("0", url, Map.of(), new byte[bytes], Duration.ofMinutes(1));

            HandlerClient.Call unread = post.apply(32 << 20).orElseThrow();

            assertThat(List.of(calls.room(0), calls.room(1))).containsExactly(1, 0);
            assertThat(post.apply(1 << 20)).isEmpty();
            post.apply(1 << 10).orElseThrow().abort();
            unread.abort();
            post.apply(1 << 20).orElseThrow().abort();
        }
    }
}
