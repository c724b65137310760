package io.sluice.node.edge.queue.message;

import com.google.common.collect.ConcurrentHashMultiset;
import com.google.common.collect.Multiset;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.call.CallMemory;
import io.sluice.node.api.resource.LocatedResource;
import io.sluice.node.command.QueueQuery;
import io.sluice.node.command.QueueReply.Received;
import io.sluice.node.command.QueueReply.ReceivedOne;
import io.sluice.node.edge.queue.routing.QueueRouting;
import io.sluice.node.model.Limits;
import io.sluice.node.model.ResourceId;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Reads the large payloads that the reply to a receive has omitted, once there is memory for them. Thread-safe. */
public final class OmittedPayloads {
    /** The reply, the response, and its encoding. */
    public static final int COPIES = 3;

    /** Longer than other calls wait, because a message that is given back has used up a receive. */
    private static final Duration WAIT_MAX = Duration.ofSeconds(10);

    private final QueueRouting routing;

    /** How many receives wait for memory, by queue. */
    private final Multiset<ResourceId> waiting = ConcurrentHashMultiset.create();

    OmittedPayloads(QueueRouting routing) {
        this.routing = routing;
    }

    /**
     * How many messages a receive may lease. While others wait for memory for this queue's messages it is one, and
     * only after the memory for it is reserved: a receive that is throttled then has changed nothing.
     */
    CompletableFuture<Integer> admit(ApiCall call, LocatedResource queue, int wanted) {
        if (!waiting.contains(queue.id())) {
            return CompletableFuture.completedFuture(wanted);
        }
        return call.await(call.memory().growTo((long) COPIES * Limits.COMMAND_BYTES_MAX, CallMemory.WAIT_MAX))
                .thenApply(reserved -> 1);
    }

    /** All messages of a reply with their payloads. If that fails, they go back to the queue. */
    CompletableFuture<List<ReceivedOne>> read(ApiCall call, LocatedResource queue, Received reply) {
        if (reply.omitted().isEmpty()) {
            return CompletableFuture.completedFuture(reply.messages());
        }
        return call.await(reserve(call, queue, reply.nextReadBytes()))
                .thenCompose(reserved ->
                        routing.query(call, queue.tablet(), new QueueQuery.ReadLeased(queue.id(), reply.omitted())))
                .thenApply(rest -> Stream.concat(
                                reply.messages().stream(),
                                QueueRouting.expect(Received.class, rest, queue.name()).messages().stream())
                        .toList())
                .whenComplete((messages, thrown) -> {
                    if (thrown != null) {
                        call.cancel();
                    }
                });
    }

    private CompletableFuture<Void> reserve(ApiCall call, LocatedResource queue, long payloadBytes) {
        CompletableFuture<Void> reserved = call.memory().growTo(COPIES * payloadBytes, WAIT_MAX);
        if (!reserved.isDone()) {
            waiting.add(queue.id());
            var unused = reserved.whenComplete((done, thrown) -> waiting.remove(queue.id()));
        }
        return reserved;
    }
}
