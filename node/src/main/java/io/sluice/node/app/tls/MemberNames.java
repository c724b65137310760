package io.sluice.node.app.tls;

import java.security.cert.CertificateException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Tells a node's certificate from a client's certificate of the same authority: a node's names a member's host as a
 * subject alternative name. A client that could connect as a peer would have full access.
 */
final class MemberNames implements RotatingTrust.ExtraCheck {
    private static final int DNS = 2;
    private static final int ADDRESS = 7;

    private final Supplier<Collection<String>> memberHosts;

    /**
     * @param memberHosts names or addresses of the present members
     */
    MemberNames(Supplier<Collection<String>> memberHosts) {
        this.memberHosts = memberHosts;
    }

    @Override
    public void check(X509Certificate certificate) throws CertificateException {
        Set<String> hosts =
                memberHosts.get().stream().map(MemberNames::plain).collect(Collectors.toCollection(TreeSet::new));
        for (String name : names(certificate)) {
            if (hosts.contains(plain(name))) {
                return;
            }
        }
        throw new CertificateException(
                certificate.getSubjectX500Principal() + " belongs to no member of the cluster: it is for "
                        + names(certificate) + ", not for any of " + hosts);
    }

    private static Set<String> names(X509Certificate certificate) throws CertificateParsingException {
        Set<String> names = new TreeSet<>();
        Collection<List<?>> alternatives = certificate.getSubjectAlternativeNames();
        if (alternatives != null) {
            for (List<?> alternative : alternatives) {
                int kind = (Integer) alternative.get(0);
                if (kind == DNS || kind == ADDRESS) {
                    names.add(String.valueOf(alternative.get(1)));
                }
            }
        }
        return names;
    }

    private static String plain(String host) {
        String lower = host.toLowerCase(Locale.ROOT);
        // The JDK writes IPv6 addresses in full, configuration files usually do not.
        return lower.equals("::1") ? "0:0:0:0:0:0:0:1" : lower;
    }
}
