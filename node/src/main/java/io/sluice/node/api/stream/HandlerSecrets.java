package io.sluice.node.api.stream;

import io.sluice.node.api.secret.StoredSecrets;
import io.sluice.node.api.secret.UrlSecrets;
import io.sluice.node.model.stream.PipeTarget;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The URLs and the signing key of a handler, in the clear.
 *
 * @param signingKey in base64
 */
public record HandlerSecrets(List<String> urls, String signingKey) {
    /** Empty if one was sealed under another file. */
    public static Optional<HandlerSecrets> of(PipeTarget.Handler handler, StoredSecrets secrets) {
        List<String> stored = handler.settings().urls();
        List<String> urls =
                stored.stream().flatMap(url -> secrets.openUrl(url).stream()).toList();
        return secrets.open(handler.secret())
                .filter(any -> urls.size() == stored.size())
                .map(key -> new HandlerSecrets(urls, key));
    }

    /** Replaces each URL that a caller has sent back as it was listed by the one that it stands for. */
    public static List<String> unmasked(List<String> given, PipeTarget.Handler before, StoredSecrets secrets) {
        List<String> left = new ArrayList<>(before.settings().urls());
        List<String> urls = new ArrayList<>();
        for (String url : given) {
            Optional<String> stored = left.stream()
                    .filter(one -> UrlSecrets.hasMask(url)
                            && StoredSecrets.shownUrl(one).equals(url))
                    .findFirst();
            stored.ifPresent(left::remove);
            urls.add(stored.map(one -> secrets.openUrl(one).orElseThrow(StoredSecrets::unreadable))
                    .orElse(url));
        }
        return urls;
    }

    @Override
    public String toString() {
        return "HandlerSecrets";
    }
}
