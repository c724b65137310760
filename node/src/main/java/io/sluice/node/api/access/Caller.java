package io.sluice.node.api.access;

import java.net.InetAddress;
import java.util.Optional;

/**
 * Who makes a call, and from where.
 *
 * @param address remote address of the connection, if known
 * @param secure whether the connection is encrypted
 * @param region in development mode, the region that its AWS client is set to, if that is not the cluster's
 */
public record Caller(Identity identity, Optional<InetAddress> address, boolean secure, Optional<String> region) {
    public Caller(Identity identity, Optional<InetAddress> address, boolean secure) {
        this(identity, address, secure, Optional.empty());
    }

    public Caller inRegion(String other) {
        return new Caller(identity, address, secure, Optional.of(other));
    }

    /** The caller of every request in development mode. */
    public static Caller development(String account) {
        return new Caller(Identity.development(account), Optional.empty(), false);
    }

    /** The account that owns queues named without an account. */
    public String account() {
        return identity.account();
    }
}
