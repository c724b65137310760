package io.sluice.client.transport;

import io.grpc.ChannelCredentials;
import io.grpc.TlsChannelCredentials;
import io.sluice.text.SavedText;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;

/**
 * TLS settings of a connection; all files are PEM.
 *
 * @param authorities CA certificates to trust; empty for the JVM's trust store
 * @param certificate client certificate; empty for none
 * @param key private key of the certificate
 */
public record TlsFiles(Optional<Path> authorities, Optional<Path> certificate, Optional<Path> key) {
    /**
     * Reads the files and returns credentials for gRPC.
     *
     * @throws IllegalArgumentException when a file cannot be read; the message names it
     */
    ChannelCredentials credentials() {
        TlsChannelCredentials.Builder builder = TlsChannelCredentials.newBuilder();
        try {
            if (authorities.isPresent()) {
                builder.trustManager(pem(authorities.get()));
            }
            if (certificate.isPresent() && key.isPresent()) {
                builder.keyManager(pem(certificate.get()), pem(key.get()));
            }
        } catch (IOException | IllegalArgumentException unreadable) {
            throw new IllegalArgumentException("cannot use the files of TLS: " + unreadable.getMessage(), unreadable);
        }
        return builder.build();
    }

    private static InputStream pem(Path file) throws IOException {
        String text = SavedText.pem(SavedText.bytes(file, SavedText.FILE_BYTES_MAX));
        if (!text.contains("-----BEGIN ")) {
            throw new IOException(file + " is not PEM: it has no line -----BEGIN ...");
        }
        return new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
    }
}
