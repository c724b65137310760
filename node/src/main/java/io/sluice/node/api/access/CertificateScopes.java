package io.sluice.node.api.access;

import java.util.List;

/**
 * What holders of client certificates may do without a queue policy, by the user that the certificate names.
 *
 * @param entries checked in order; only the first match applies
 */
public record CertificateScopes(List<Entry> entries) {
    private static final Scope NOTHING = new Scope(List.of(), List.of());

    public CertificateScopes {
        entries = List.copyOf(entries);
    }

    /**
     * The permissions of the users that match a name.
     *
     * @param name pattern for {@link CertificateName#user}, with {@code *} and {@code ?}
     */
    public record Entry(String name, Scope scope) {}

    /** The permissions of this user; none if no entry matches. */
    public Scope of(CertificateName certificate) {
        return entries.stream()
                .filter(entry -> Wildcards.match(entry.name(), certificate.user()))
                .map(Entry::scope)
                .findFirst()
                .orElse(NOTHING);
    }
}
