package io.sluice.node.raft.api;

import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Mutual TLS between nodes. Each node presents its certificate, and accepts only certificates of the cluster's own CA
 * that name a member. Both can be reloaded while the node runs; each handshake uses the current ones.
 *
 * @param keys this node's certificate and key
 * @param trust decides whether a certificate belongs to a member
 */
public record PeerTls(X509ExtendedKeyManager keys, X509ExtendedTrustManager trust) {}
