package io.sluice.node.api.secret;

import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.api.call.ErrorShape;
import io.sluice.node.model.Format;
import io.sluice.node.model.catalog.AccessKey;
import java.util.Optional;

/**
 * The secrets in the settings of an account's subscriptions, handlers and delivery streams, as the rows hold them.
 *
 * <p>A clear secret or URL has no blank. A sealed secret has one, and a sealed URL is its masked form, a blank, and the
 * whole URL as a sealed secret. So a node lists URLs without the sealing file. Equal secrets have equal stored forms,
 * which lets the rules compare them.
 */
public record StoredSecrets(SecretSeal seal, String account) {
    /** For last errors and callers. */
    public static final String UNREADABLE = "its secret was sealed under another sealing file than this node has; put"
            + " the original file in its place (access.sealingFile, or sealing.key in the data directory) and restart";

    /** No access key has this id. */
    private static final String ID = "stored secret";

    /** Clear without a sealing file, and while a node may run that could not open it. */
    public String store(String secret, int format) {
        return secret.isEmpty() || format < Format.SEALED_SECRETS || seal.sealing() == AccessKey.Sealing.CLEAR
                ? secret
                : seal.sealTextRepeatably(ID, account, secret);
    }

    /** @param url a valid one */
    public String storeUrl(String url, int format) {
        if (UrlSecrets.hasMask(url)) {
            throw new ApiFailure(
                    ErrorShape.INVALID_ARGUMENT,
                    "The URL has " + UrlSecrets.MASK + " in place of a secret, as listings show it. Give it whole.");
        }
        String sealed = UrlSecrets.of(url).isEmpty() ? url : store(url, format);
        return sealed.equals(url) ? url : UrlSecrets.masked(url) + " " + sealed;
    }

    /** Empty if it was sealed under another file. */
    public Optional<String> open(String stored) {
        return stored.contains(" ") ? seal.openText(ID, account, stored) : Optional.of(stored);
    }

    /** Empty if it was sealed under another file. */
    public Optional<String> openUrl(String stored) {
        return open(stored.substring(stored.indexOf(' ') + 1));
    }

    /** Without its secrets, whether or not they are sealed. */
    public static String shownUrl(String stored) {
        return UrlSecrets.masked(stored.split(" ", 2)[0]);
    }

    public static ApiFailure unreadable() {
        return new ApiFailure(ErrorShape.SERVICE_UNAVAILABLE, UNREADABLE);
    }
}
