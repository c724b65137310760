package io.sluice.node.api.topic;

import io.sluice.node.api.secret.SecretSeal;
import io.sluice.node.model.topic.AccountEntry;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Stores the credentials of platform applications as the secrets of access keys are stored, and never shows them. */
public record PlatformCredentials(SecretSeal seal) {
    public Map<String, String> sealed(String account, String key, Map<String, String> attributes) {
        Map<String, String> stored = new TreeMap<>(attributes);
        stored.computeIfPresent(Push.CREDENTIAL, (name, clear) -> seal.sealText(key, account, clear));
        return stored;
    }

    /** The attributes with the credential in the clear; empty if this node cannot read it. */
    public Optional<Map<String, String>> opened(String account, AccountEntry application) {
        String stored = application.attribute(Push.CREDENTIAL);
        if (!stored.contains(" ")) {
            return Optional.of(application.attributes());
        }
        return seal.openText(application.key(), account, stored)
                .map(clear -> application.with(Map.of(Push.CREDENTIAL, clear)).attributes());
    }

    public static Map<String, String> shown(AccountEntry application) {
        Map<String, String> shown = new TreeMap<>(application.attributes());
        shown.remove(Push.CREDENTIAL);
        shown.remove(Push.PRINCIPAL);
        return shown;
    }
}
