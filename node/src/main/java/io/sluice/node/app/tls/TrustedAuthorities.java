package io.sluice.node.app.tls;

import io.sluice.text.SavedText;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import javax.net.ssl.X509TrustManager;

/** Creates trust managers that accept only given certificate authorities. */
public final class TrustedAuthorities {
    private static final int FILE_BYTES_MAX = 1 << 20;

    private TrustedAuthorities() {}

    static X509ExtendedTrustManager in(List<X509Certificate> authorities) throws TlsException {
        try {
            KeyStore store = emptyStore();
            for (X509Certificate authority : authorities) {
                store.setCertificateEntry("ca" + store.size(), authority);
            }
            TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
            factory.init(store);
            for (TrustManager made : factory.getTrustManagers()) {
                if (made instanceof X509ExtendedTrustManager manager) {
                    return manager;
                }
            }
            throw new TlsException("this JVM has no trust manager for certificates");
        } catch (GeneralSecurityException refused) {
            throw new TlsException("cannot use the CA certificates: " + refused.getMessage(), refused);
        }
    }

    static KeyStore emptyStore() throws GeneralSecurityException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        try {
            store.load(null, null);
        } catch (IOException impossible) {
            throw new IllegalStateException("nothing was read", impossible);
        }
        return store;
    }

    /** Trusts the authorities of the system and those in a file. */
    public static X509TrustManager systemAnd(Path file) throws IOException {
        try {
            TrustManagerFactory system = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            system.init((KeyStore) null);
            List<X509Certificate> all =
                    new ArrayList<>(Pem.certificates(file.toString(), SavedText.bytes(file, FILE_BYTES_MAX)));
            all.addAll(List.of(((X509TrustManager) system.getTrustManagers()[0]).getAcceptedIssuers()));
            return in(all);
        } catch (GeneralSecurityException | TlsException e) {
            throw new IOException(e.getMessage(), e);
        }
    }
}
