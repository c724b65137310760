package io.sluice.client;

import io.sluice.text.SavedText;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * An access key and its secret, which identify the client to the cluster. Written as {@code ID:SECRET}.
 *
 * @param keyId the key id that {@code sluice key create} printed
 * @param secret shown only once, when the key was created
 */
public record AccessCredentials(String keyId, String secret) {
    /** Environment variable with {@code ID:SECRET}. */
    public static final String VARIABLE = "SLUICE_CREDENTIALS";

    /**
     * Environment variable with the path of a file that contains {@code ID:SECRET}. {@link #VARIABLE} takes precedence.
     */
    public static final String FILE_VARIABLE = "SLUICE_CREDENTIALS_FILE";

    public AccessCredentials {
        if (keyId.isEmpty() || secret.isEmpty() || !(keyId + secret).chars().allMatch(c -> c > ' ' && c < 0x7f)) {
            throw new IllegalArgumentException("credentials are written ID:SECRET, of visible ASCII characters");
        }
    }

    /**
     * Parses {@code ID:SECRET}.
     *
     * @throws IllegalArgumentException when the text has another form
     */
    public static AccessCredentials parse(String text) {
        int colon = text.indexOf(':');
        return new AccessCredentials(
                text.substring(0, Math.max(0, colon)), text.substring(colon + 1).strip());
    }

    /**
     * Reads {@code ID:SECRET} from a file.
     *
     * @throws IllegalArgumentException when the file cannot be read or has another content
     */
    public static AccessCredentials read(Path file) {
        try {
            return parse(SavedText.read(file).strip());
        } catch (IOException unreadable) {
            throw new IllegalArgumentException("credentials: " + unreadable.getMessage(), unreadable);
        } catch (IllegalArgumentException refused) {
            throw new IllegalArgumentException(file + ": " + refused.getMessage(), refused);
        }
    }

    /** Returns the credentials from {@link #VARIABLE} or {@link #FILE_VARIABLE}; empty when neither is set. */
    public static Optional<AccessCredentials> of(Map<String, String> environment) {
        String text = environment.getOrDefault(VARIABLE, "");
        if (!text.isEmpty()) {
            return Optional.of(parse(text));
        }
        String file = environment.getOrDefault(FILE_VARIABLE, "");
        return file.isEmpty() ? Optional.empty() : Optional.of(read(Path.of(file)));
    }

    /** Returns {@code ID:SECRET}, the form that {@link #parse} reads. */
    public String written() {
        return keyId + ":" + secret;
    }

    /** Returns the key id without the secret. */
    @Override
    public String toString() {
        return keyId;
    }
}
