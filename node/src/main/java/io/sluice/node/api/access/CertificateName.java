package io.sluice.node.api.access;

import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;

/**
 * The identity in a client certificate.
 *
 * @param subject the whole subject in the format of RFC 2253
 * @param user the common name if it is valid in an ARN, otherwise "certificate"
 */
public record CertificateName(String subject, String user) {
    private static final Pattern COMMON = Pattern.compile("[A-Za-z0-9+=.@_-]{1,64}");
    private static final String NAMELESS = "certificate";

    /** The identity of the connection's other side; empty unless it presented a trusted certificate. */
    public static Optional<CertificateName> of(SSLSession session) {
        try {
            Certificate[] chain = session.getPeerCertificates();
            return chain.length > 0 && chain[0] instanceof X509Certificate own
                    ? Optional.of(of(own.getSubjectX500Principal().getName()))
                    : Optional.empty();
        } catch (SSLPeerUnverifiedException none) {
            return Optional.empty();
        }
    }

    static CertificateName of(String subject) {
        return new CertificateName(
                subject,
                common(subject).filter(name -> COMMON.matcher(name).matches()).orElse(NAMELESS));
    }

    /** Parses the subject into its parts, because a value may itself contain a comma or CN=. */
    private static Optional<String> common(String subject) {
        try {
            List<Rdn> parts = new LdapName(subject).getRdns();
            // The parts are in reverse order: the most specific one, which the text has first, is last.
            for (int i = parts.size() - 1; i >= 0; i--) {
                if (parts.get(i).getType().equalsIgnoreCase("CN")
                        && parts.get(i).getValue() instanceof String name) {
                    return Optional.of(name);
                }
            }
            return Optional.empty();
        } catch (InvalidNameException unreadable) {
            return Optional.empty();
        }
    }
}
