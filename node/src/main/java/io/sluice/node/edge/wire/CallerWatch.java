package io.sluice.node.edge.wire;

import com.linecorp.armeria.common.logging.RequestLogProperty;
import com.linecorp.armeria.server.ServiceRequestContext;
import io.netty.channel.Channel;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.GenericFutureListener;
import io.sluice.node.api.call.CallMemory;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Detects that a client disconnected before it got its response. Armeria reports this immediately for HTTP/2, but for
 * HTTP/1.1 only a second after the connection was closed, and a long poll would meanwhile receive messages for nobody.
 */
final class CallerWatch {
    private CallerWatch() {}

    /**
     * Runs {@code gone} when the client has disconnected or the response could not be written; possibly more than once.
     */
    static void begin(ServiceRequestContext context, Runnable gone) {
        var unused = context.whenRequestCancelling().thenRun(gone);
        @Nullable
        Channel channel =
                context.log().ensureAvailable(RequestLogProperty.SESSION).channel();
        GenericFutureListener<Future<Void>> closed = closing -> gone.run();
        if (channel != null && !context.sessionProtocol().isMultiplex()) {
            var unusedFuture = channel.closeFuture().addListener(closed);
        }
        var unusedToo = context.log().whenComplete().thenAccept(log -> {
            if (channel != null) {
                var unusedFuture = channel.closeFuture().removeListener(closed);
            }
            if (log.responseCause() != null) {
                gone.run();
            }
        });
    }

    static void disconnect(ServiceRequestContext context) {
        Optional.ofNullable(context.log()
                        .ensureAvailable(RequestLogProperty.SESSION)
                        .channel())
                .ifPresent(CallMemory::disconnect);
    }
}
