package io.sluice.node.raft.api;

import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Mutual TLS between nodes. Each node presents its certificate, and accepts only that of a member. Both can be reloaded
 * while the node runs; each handshake uses the current ones.
 *
 * @param keys this node's certificate and key
 * @param trust decides whether a certificate belongs to a member
 * @param plaintext open only during the upgrade of a cluster that had no TLS
 */
public record PeerTls(X509ExtendedKeyManager keys, X509ExtendedTrustManager trust, PlaintextWindow plaintext) {}
