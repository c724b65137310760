package io.sluice.node.edge.resource;

import io.grpc.BindableService;

/** The gRPC service of one kind. */
public interface ServiceEndpoint extends BindableService {
    /** Ends streaming calls and answers waiting ones, so that clients reconnect to other nodes. */
    default void stopWaiting() {}
}
