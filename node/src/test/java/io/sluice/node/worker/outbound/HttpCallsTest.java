package io.sluice.node.worker.outbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.net.InetAddresses;
import io.sluice.node.cluster.memory.MemoryBudget;
import io.sluice.node.cluster.memory.OutboundBudget;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

final class HttpCallsTest {
    @Test
    void aCallThatCannotBeginGivesItsConnectionBack() {
        MemoryBudget memory = new MemoryBudget(64 << 20);
        HttpClient throwing = (url, headers, body, timeout, growth) -> {
            throw new IllegalArgumentException("a bad header");
        };
        HttpCalls calls = new HttpCalls(throwing, OutboundBudget.of(100, memory).newShare(), memory, "0");
        int room = calls.room();

        assertThatThrownBy(
                        () -> calls.post(URI.create("http://127.0.0.1/"), Map.of(), new byte[1], Duration.ofMinutes(1)))
                .hasMessage("a bad header");

        assertThat(calls.room()).isEqualTo(room);
    }

    @Test
    void aServerThatDoesNotReadKeepsBackOnlyTheLargeRequestsOfOtherPipes() throws IOException {
        try (ServerSocket busy = new ServerSocket(0, 10, InetAddresses.forString("127.0.0.1"));
                ProviderClients clients =
                        new ProviderClients(NoProviders.CONFIG, new AddressGuard(List.of("127.0.0.1")))) {
            MemoryBudget memory = new MemoryBudget(64 << 20);
            OutboundBudget budget = OutboundBudget.of(100, memory);
            Supplier<HttpCalls> newPipe = () -> new HttpCalls(clients.handlers(), budget.newShare(), memory, "0");
            URI url = URI.create("http://127.0.0.1:" + busy.getLocalPort());
            IntFunction<Optional<HttpClient.Call>> post =
                    bytes -> newPipe.get().post(url, Map.of(), new byte[bytes], Duration.ofMinutes(1));
            HttpCalls hanging = newPipe.get();

            HttpClient.Call unread = hanging.post(url, Map.of(), new byte[32 << 20], Duration.ofMinutes(1))
                    .orElseThrow();

            assertThat(newPipe.get().room()).isPositive();
            assertThat(hanging.room()).isZero();
            assertThat(post.apply(1 << 20)).isEmpty();
            post.apply(1 << 10).orElseThrow().abort();
            unread.abort();
            post.apply(1 << 20).orElseThrow().abort();
        }
    }
}
