package io.sluice.node.app;

import com.linecorp.armeria.common.HttpRequest;
import com.linecorp.armeria.common.HttpResponse;
import com.linecorp.armeria.common.logging.RequestLogProperty;
import com.linecorp.armeria.server.DecoratingHttpServiceFunction;
import com.linecorp.armeria.server.HttpService;
import com.linecorp.armeria.server.ServiceRequestContext;
import io.netty.channel.Channel;
import io.netty.util.AttributeKey;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Counts the unanswered requests of each HTTP/1.1 connection, and stops reading from it while they are too many. The
 * library has no such limit: it calls the service for each pipelined request at once and buffers responses until the
 * earlier ones are sent, so a single connection could open any number of long polls. HTTP/2 limits streams instead.
 *
 * <p>Requests that arrive in a single socket read (at most 64 KiB) are served even beyond the limit.
 */
final class Http1Connections implements DecoratingHttpServiceFunction {
    /** Requests per connection without a complete response. Common clients send one request at a time. */
    static final int REQUESTS_MAX = 64;

    private static final AttributeKey<ConnectionRequests> LINE = AttributeKey.valueOf(Http1Connections.class, "line");

    private final Set<ConnectionRequests> open = ConcurrentHashMap.newKeySet();

    /** Closes each present connection as soon as it has no unanswered request. */
    void closeWhenIdle() {
        open.forEach(line -> line.channel.eventLoop().execute(line::closeWhenIdle));
    }

    @Override
    public HttpResponse serve(HttpService delegate, ServiceRequestContext context, HttpRequest request)
            throws Exception {
        @Nullable
        Channel channel =
                context.log().ensureAvailable(RequestLogProperty.SESSION).channel();
        if (!context.sessionProtocol().isMultiplex() && channel != null) {
            ConnectionRequests line = line(channel);
            begin(channel, line);
            // Count the request until its response is sent, which may be later than the service answers: responses are
            // sent in order.
            var unused = context.log()
                    .whenComplete()
                    .thenRun(() -> channel.eventLoop().execute(line::ended));
        }
        return delegate.serve(context, request);
    }

    /**
     * Runs immediately if already on the event loop: a queued task may have to wait for up to 16 further socket reads.
     */
    private static void begin(Channel channel, ConnectionRequests line) {
        if (channel.eventLoop().inEventLoop()) {
            line.begun();
        } else {
            channel.eventLoop().execute(line::begun);
        }
    }

    private ConnectionRequests line(Channel channel) {
        ConnectionRequests made = new ConnectionRequests(channel);
        ConnectionRequests before = channel.attr(LINE).setIfAbsent(made);
        if (before != null) {
            return before;
        }
        open.add(made);
        var unused = channel.closeFuture().addListener(closed -> open.remove(made));
        return made;
    }

    /** Counts the unanswered requests of a connection; used only on its event loop. */
    private static final class ConnectionRequests {
        private final Channel channel;
        private int requests;
        private boolean stopped;
        private boolean closing;

        ConnectionRequests(Channel channel) {
            this.channel = channel;
        }

        void begun() {
            requests++;
            // Repeat this for every request: the library turns reading on again after it has consumed a large body.
            if (requests >= REQUESTS_MAX) {
                stopped = true;
                channel.config().setAutoRead(false);
            }
        }

        void closeWhenIdle() {
            closing = true;
            if (requests == 0) {
                var unused = channel.close();
            }
        }

        void ended() {
            requests--;
            if (closing) {
                closeWhenIdle();
            }
            if (stopped && requests < REQUESTS_MAX) {
                stopped = false;
                channel.config().setAutoRead(true);
            }
        }
    }
}
