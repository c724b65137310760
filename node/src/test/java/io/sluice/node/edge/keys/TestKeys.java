package io.sluice.node.edge.keys;

import io.sluice.node.api.secret.SecretSeal;
import io.sluice.node.edge.queue.TestRouters;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.catalog.AccessKey;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/** A ring of keys that a test makes and takes away. */
public final class TestKeys {
    /** An id and its secret. */
    public static final String ID = "SLKYAAAAAAAAAAAAAAAA";

    /** See {@link #ID}. */
    public static final String SECRET = "wJalrXUtnFEMI/K7MDENG+bPxRfiCYEXAMPLEKEY";

    private final Map<String, AccessKey> stored = new ConcurrentHashMap<>();
    private final AtomicLong changes = new AtomicLong();
    private final KeyRing ring = ringTrusting("test", "first");

    /** The ring of a node with this issuer. */
    KeyRing ringTrusting(String issuer, String identity) {
        return new KeyRing(
                id -> Optional.ofNullable(stored.get(id)),
                () -> stored.values().stream().filter(AccessKey::isRole).toList(),
                changes::get,
                TestRouters.empty(),
                SecretSeal.none(),
                Optional.empty(),
                Map.of(issuer, identity));
    }

    /** The ring. */
    public KeyRing ring() {
        return ring;
    }

    /** Adds a key of {@link #SECRET}. */
    public TestKeys with(String id, String account, String name, List<String> actions, List<String> resources) {
        Bytes secret = new Bytes(SECRET.getBytes(StandardCharsets.US_ASCII));
        stored.put(id, new AccessKey(id, account, name, secret, AccessKey.Sealing.CLEAR, actions, resources, 1, 0));
        changes.incrementAndGet();
        return this;
    }

    /** Adds a role that may do everything, for tokens of the issuer {@code test}. */
    public TestKeys withRole(String account, String name, String subject, String secret) {
        String id = AccessKey.roleId(account, name);
        Bytes bytes = new Bytes(secret.getBytes(StandardCharsets.US_ASCII));
        List<String> all = List.of("*");
        stored.put(
                id,
                new AccessKey(
                        id, account, name, bytes, AccessKey.Sealing.CLEAR, all, all, 1, 0, "test", List.of(subject)));
        changes.incrementAndGet();
        return this;
    }

    /** Takes a key away. */
    public void without(String id) {
        stored.remove(id);
        changes.incrementAndGet();
    }
}
