package io.sluice.client.transport;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;

/** Adds the client's credentials to a call. Thread-safe. */
@FunctionalInterface
public interface CallHeaders {
    Metadata.Key<String> AUTHORIZATION = Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER);

    CallHeaders NONE = headers -> {};

    void addTo(Metadata headers);

    static CallHeaders bearer(String credentials) {
        String value = "Bearer " + credentials;
        return headers -> headers.put(AUTHORIZATION, value);
    }

    /** Asks again for each call. */
    default ClientInterceptor interceptor() {
        return new ClientInterceptor() {
            @Override
            public <Q, R> ClientCall<Q, R> interceptCall(
                    MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
                return new ForwardingClientCall.SimpleForwardingClientCall<>(next.newCall(method, options)) {
                    @Override
                    public void start(Listener<R> listener, Metadata headers) {
                        addTo(headers);
                        super.start(listener, headers);
                    }
                };
            }
        };
    }
}
