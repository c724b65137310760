package io.sluice.node.worker.topic;

import com.amazon.corretto.crypto.provider.AmazonCorrettoCryptoProvider;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.Provider;
import java.security.Signature;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Signs with one RSA key. The signatures do not depend on the provider. Thread-safe. */
record RsaSigner(Provider provider, PrivateKey key) {
    private static final Logger LOG = LoggerFactory.getLogger(RsaSigner.class);

    /** Uses Amazon Corretto's native code, or the JDK where that does not load. */
    static RsaSigner fastest(PrivateKey key) throws GeneralSecurityException {
        try {
            return of(KeyFactory.getInstance("RSA", AmazonCorrettoCryptoProvider.INSTANCE), key);
        } catch (GeneralSecurityException | RuntimeException | LinkageError e) {
            LOG.info("signing envelopes with the JDK, which is slower than native code reason={}", e.toString());
            return of(KeyFactory.getInstance("RSA"), key);
        }
    }

    /** Converts the key once; the provider would do so for each signature. */
    static RsaSigner of(KeyFactory keys, PrivateKey key) throws GeneralSecurityException {
        return new RsaSigner(keys.getProvider(), (PrivateKey) keys.translateKey(key));
    }

    byte[] sign(String algorithm, byte[] text) throws GeneralSecurityException {
        Signature signature = Signature.getInstance(algorithm, provider);
        signature.initSign(key);
        signature.update(text);
        return signature.sign();
    }
}
