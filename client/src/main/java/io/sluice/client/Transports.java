package io.sluice.client;

import io.sluice.client.transport.Address;
import io.sluice.client.transport.CallHeaders;
import io.sluice.client.transport.TlsFiles;
import io.sluice.client.transport.TokenHeaders;
import io.sluice.client.transport.Transport;
import io.sluice.client.transport.TransportConfig;
import java.util.List;

/** Opens the connections that a configuration describes. For the command line; not part of the stable API. */
public final class Transports {
    private Transports() {}

    public static Transport open(ClientConfig config, List<String> nodes) {
        return Transport.open(transportConfig(config, nodes));
    }

    static TransportConfig transportConfig(ClientConfig config, List<String> nodes) {
        List<Address> addresses = nodes.stream().map(Address::parse).toList();
        TransportConfig defaults = TransportConfig.of(addresses);
        return new TransportConfig(
                addresses,
                config.attemptTimeout(),
                config.backoffMin(),
                config.backoffMax(),
                config.badFor(),
                config.inboundBytesMax(),
                defaults.keepAlive(),
                defaults.keepAliveTimeout(),
                config.tls().map(tls -> new TlsFiles(tls.authorities(), tls.certificate(), tls.key())),
                headers(config));
    }

    /** An access key comes before a token. */
    public static CallHeaders headers(ClientConfig config) {
        return config.credentials()
                .map(key -> CallHeaders.bearer(key.written()))
                .or(() -> config.token().map(token -> new TokenHeaders(token.file(), token.role())))
                .orElse(CallHeaders.NONE);
    }
}
