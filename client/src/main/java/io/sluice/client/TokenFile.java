package io.sluice.client;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * A file with an OIDC token, such as that of a Kubernetes service account, by which the client assumes a role. The file
 * is read again every second, because tokens are replaced before they expire.
 *
 * @param role name or ARN of the role; empty if the token fits only one
 */
public record TokenFile(Path file, String role) {
    /** Environment variable with the path of the file. */
    public static final String VARIABLE = "SLUICE_TOKEN_FILE";

    /** Environment variable with the role. */
    public static final String ROLE_VARIABLE = "SLUICE_ROLE";

    public TokenFile {
        if (!role.matches("[!-~]*")) {
            throw new IllegalArgumentException("a role is written NAME or arn:aws:iam::ACCOUNT:role/NAME");
        }
    }

    /** Returns what {@link #VARIABLE} and {@link #ROLE_VARIABLE} name; empty when the first is not set. */
    public static Optional<TokenFile> of(Map<String, String> environment) {
        String file = environment.getOrDefault(VARIABLE, "");
        return file.isEmpty()
                ? Optional.empty()
                : Optional.of(new TokenFile(Path.of(file), environment.getOrDefault(ROLE_VARIABLE, "")));
    }
}
