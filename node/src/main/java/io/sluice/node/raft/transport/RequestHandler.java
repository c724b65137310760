package io.sluice.node.raft.transport;

import java.util.concurrent.CompletableFuture;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;

/** Serves the requests of other nodes. */
public interface RequestHandler {
    /** Called on an event loop, so it must not block. A failed result refuses the request. */
    CompletableFuture<? extends MessageLite> handle(MessageLite request);
}
