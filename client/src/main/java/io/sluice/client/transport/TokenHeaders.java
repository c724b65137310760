package io.sluice.client.transport;

import io.grpc.Metadata;
import io.sluice.text.SavedText;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/** Sends the token of a file, which is read again when a second has passed. Thread-safe. */
public final class TokenHeaders implements CallHeaders {
    private static final Metadata.Key<String> ROLE = Metadata.Key.of("sluice-role", Metadata.ASCII_STRING_MARSHALLER);
    private static final long KEPT_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Path file;
    private final String role;
    private String bearer;
    private long readNanos = System.nanoTime();

    /** @throws IllegalArgumentException if the file has no token */
    public TokenHeaders(Path file, String role) {
        this.file = file;
        this.role = role;
        try {
            this.bearer = read(file);
        } catch (IOException unreadable) {
            throw new IllegalArgumentException("token: " + unreadable.getMessage(), unreadable);
        }
    }

    @Override
    public void addTo(Metadata headers) {
        headers.put(AUTHORIZATION, currentBearer());
        if (!role.isEmpty()) {
            headers.put(ROLE, role);
        }
    }

    private synchronized String currentBearer() {
        long nowNanos = System.nanoTime();
        if (nowNanos - readNanos >= KEPT_NANOS) {
            readNanos = nowNanos;
            try {
                bearer = read(file);
            } catch (IOException beingReplaced) {
                // The last token is good until it expires, and the node says when it has.
            }
        }
        return bearer;
    }

    private static String read(Path file) throws IOException {
        String token = SavedText.read(file).strip();
        if (!token.matches("[\\w-]+\\.[\\w-]+\\.[\\w-]+")) {
            throw new IOException(file + " does not hold a JWT");
        }
        return "Bearer " + token;
    }
}
