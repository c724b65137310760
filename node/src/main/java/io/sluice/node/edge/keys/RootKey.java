package io.sluice.node.edge.keys;

import io.sluice.node.api.access.Identity;
import io.sluice.node.api.access.Scope;
import io.sluice.text.SavedText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The root key: it creates the first access key and administers the cluster while there are no others. It is stored in
 * a file on the node and not in the catalog, because anyone who can read that file can also read the node's disk. It
 * allows {@code sluice:*} and no queue operations.
 */
public final class RootKey {
    private static final Pattern CONTENT = Pattern.compile("[A-Za-z0-9]{1,64}:[!-9;-~]{32,256}");
    private static final int FILE_BYTES_MAX = 1024;

    private RootKey() {}

    /**
     * Reads the root key from a file. If the file does not exist, creates it, readable by its owner only.
     *
     * @param account account of calls that do not name one
     * @throws IOException if the file cannot be read or created, or does not hold a key
     */
    public static CachedKey of(Path file, String account, SecureRandom random) throws IOException {
        SecretFiles.createIfMissing(file, "root:", random);
        String content = SavedText.read(file, FILE_BYTES_MAX).strip();
        if (!CONTENT.matcher(content).matches()) {
            throw new IOException(
                    file + " is no root key: it must hold ID:SECRET, the secret of 32 characters or more");
        }
        int colon = content.indexOf(':');
        Scope administration = new Scope(List.of("sluice:*"), List.of("*"));
        return new CachedKey(
                new Identity(account, "root", content.substring(0, colon), administration, false),
                content.substring(colon + 1).getBytes(StandardCharsets.US_ASCII));
    }
}
