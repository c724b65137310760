package io.sluice.node.app.config;

import java.time.Duration;
import java.util.List;

/**
 * TLS settings. Files are in PEM format; an empty name means no file.
 *
 * @param certificateFile this node's certificate chain for clients; empty to serve clients in plaintext
 * @param keyFile its private key
 * @param clientCaFile certificate authorities for client certificates; empty to request none
 * @param clientCertificates whether clients must present a certificate
 * @param clientScopes what holders of client certificates may do; only the first entry that matches a name applies
 * @param peerCertificateFile certificate for other nodes; empty to use {@code certificateFile}
 * @param peerKeyFile its private key; empty to use {@code keyFile}
 * @param peerCaFile the cluster's own certificate authority; empty if nodes derive their key from the sealing file
 * @param checkInterval how often the files are checked for changes
 */
public record TlsSettings(
        String certificateFile,
        String keyFile,
        String clientCaFile,
        ClientCertificates clientCertificates,
        List<ClientScopeSettings> clientScopes,
        String peerCertificateFile,
        String peerKeyFile,
        String peerCaFile,
        Duration checkInterval)
        implements Section {
    private static final int CLIENT_SCOPES_MAX = 1_000;

    /** Whether clients must present a certificate. */
    public enum ClientCertificates {
        OPTIONAL,
        REQUIRED
    }

    public TlsSettings {
        pair("certificateFile", certificateFile, "keyFile", keyFile);
        pair("peerCertificateFile", peerCertificateFile, "peerKeyFile", peerKeyFile);
        RangeCheck.holds(
                clientCaFile.isEmpty() || !certificateFile.isEmpty(),
                "clientCaFile",
                "needs certificateFile: clients present certificates only over TLS");
        RangeCheck.holds(
                clientCertificates == ClientCertificates.OPTIONAL || !clientCaFile.isEmpty(),
                "clientCertificates",
                "required needs clientCaFile, the CA of the client certificates");
        RangeCheck.holds(
                peerCaFile.isEmpty() || !certificateFile.isEmpty() || !peerCertificateFile.isEmpty(),
                "peerCaFile",
                "needs peerCertificateFile or certificateFile: nodes authenticate each other with certificates");
        RangeCheck.holds(
                peerCertificateFile.isEmpty() || !peerCaFile.isEmpty(),
                "peerCertificateFile",
                "needs peerCaFile, the CA of the nodes' certificates");
        clientScopes = List.copyOf(clientScopes);
        RangeCheck.range("clientScopes", clientScopes.size(), 0, CLIENT_SCOPES_MAX);
        RangeCheck.range("checkInterval", checkInterval, "100ms", "1d");
    }

    private static void pair(String certificateKey, String certificate, String keyKey, String key) {
        RangeCheck.holds(
                certificate.isEmpty() || !key.isEmpty(), keyKey, "is required because " + certificateKey + " is set");
        RangeCheck.holds(
                key.isEmpty() || !certificate.isEmpty(), certificateKey, "is required because " + keyKey + " is set");
    }

    static TlsSettings defaults() {
        return new TlsSettings(
                "",
                "",
                "",
                ClientCertificates.OPTIONAL,
                List.of(new ClientScopeSettings("*", List.of(), List.of("*"))),
                "",
                "",
                "",
                Duration.ofSeconds(10));
    }

    /** True if clients are served over TLS, on both the gRPC and the HTTP port. */
    public boolean servesClients() {
        return !certificateFile.isEmpty();
    }

    /** True if nodes show each other the certificates of an authority. */
    public boolean servesPeers() {
        return !peerCaFile.isEmpty();
    }

    public String peerCertificate() {
        return peerCertificateFile.isEmpty() ? certificateFile : peerCertificateFile;
    }

    public String peerKey() {
        return peerKeyFile.isEmpty() ? keyFile : peerKeyFile;
    }
}
