package io.sluice.node.app.routes;

import io.sluice.node.api.call.ApiError;
import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.api.call.ErrorShape;
import io.sluice.node.edge.call.Authenticator;
import java.util.Optional;
import java.util.UUID;

/**
 * Holds calls back while a development node creates the resources of its file, so that no caller sees only some of
 * them. It orders calls, and protects nothing. Thread-safe.
 */
public final class Preparation {
    public static final String RUNNING = "the resources of the file are being created";

    private final String credentials = "preparation:" + UUID.randomUUID();
    private volatile boolean done;

    /** For a node that prepares nothing. */
    public static Preparation none() {
        Preparation none = new Preparation();
        none.finish();
        return none;
    }

    /** With these, the calls that create the resources pass. */
    public String credentials() {
        return credentials;
    }

    public void finish() {
        done = true;
    }

    public boolean isDone() {
        return done;
    }

    public Optional<String> obstacle() {
        return done ? Optional.empty() : Optional.of(RUNNING);
    }

    /** Tells other gRPC callers to try again. */
    public Authenticator holdBack(Authenticator callers) {
        return done
                ? callers
                : (headers, connection) ->
                        done || ("Bearer " + credentials).equals(headers.get(Authenticator.AUTHORIZATION))
                                ? callers.of(headers, connection)
                                : ApiFailure.future(new ApiError(ErrorShape.SERVICE_UNAVAILABLE, RUNNING));
    }
}
