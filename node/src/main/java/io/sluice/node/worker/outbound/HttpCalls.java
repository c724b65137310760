package io.sluice.node.worker.outbound;

import io.sluice.node.cluster.memory.MemoryBudget;
import io.sluice.node.cluster.memory.OutboundBudget;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/** The calls of one pipe, within its share of the node's connections and memory. Thread-safe. */
public record HttpCalls(HttpClient client, OutboundBudget.Share share, MemoryBudget memory, String account) {
    /** How many it may begin. Any of them may take long, so only the first may use the reserve for quick endpoints. */
    public int room() {
        return Math.max(share.room(true), share.isIdle() ? Math.min(1, share.room(false)) : 0);
    }

    /** Empty if there is no memory or connection to spare. */
    public Optional<HttpClient.Call> post(URI url, Map<String, String> headers, byte[] body, Duration timeout) {
        return share.tryBegin(body.length, !share.isIdle()).map(request -> {
            MemoryBudget.Reservation responseMemory = memory.open(account);
            Runnable release = () -> {
                responseMemory.close();
                request.ended();
            };
            HttpClient.Call call;
            try {
                call = client.call(url, headers, body, timeout, responseMemory::tryGrowTo);
            } catch (RuntimeException e) {
                release.run();
                throw e;
            }
            var unusedWritten = call.written().thenRun(request::written);
            var unused = call.result().thenRun(release);
            return call;
        });
    }
}
