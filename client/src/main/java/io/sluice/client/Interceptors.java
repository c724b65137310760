package io.sluice.client;

import io.grpc.ClientInterceptor;
import io.sluice.client.transport.Transport;
import java.util.List;

/** Opens clients with gRPC interceptors. It stands apart because no other class of the API shows a type of gRPC. */
public final class Interceptors {
    private Interceptors() {}

    /** The interceptors see each attempt of each call, the last one first. They must not block. */
    public static SluiceClient open(ClientConfig config, ClientInterceptor... interceptors) {
        return new SluiceClient(
                config, Transport.open(Transports.transportConfig(config, config.addresses()), List.of(interceptors)));
    }
}
