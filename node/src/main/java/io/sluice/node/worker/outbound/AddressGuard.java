package io.sluice.node.worker.outbound;

import com.google.common.net.InetAddresses;
import io.sluice.node.api.access.AddressRange;
import io.sluice.node.api.resource.Urls;
import io.sluice.node.model.catalog.NodeAddress;
import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides which addresses a subscriber's URL may lead to: public ones, and those that the operator has opened. The
 * ports of the cluster itself are never among them.
 */
public final class AddressGuard {
    private static final Logger LOG = LoggerFactory.getLogger(AddressGuard.class);

    /** IANA's special-purpose ranges, with the IPv6 ones that embed an IPv4 address. */
    private static final List<String> SPECIAL = List.of(
            "0.0.0.0/8",
            "10.0.0.0/8",
            "100.64.0.0/10",
            "127.0.0.0/8",
            "169.254.0.0/16",
            "172.16.0.0/12",
            "192.0.0.0/24",
            "192.88.99.0/24",
            "192.168.0.0/16",
            "198.18.0.0/15",
            "224.0.0.0/3",
            "2001::/23",
            "2002::/16");

    /** Where clouds serve a machine's credentials. Only a range that begins in one of these opens it. */
    private static final List<String> PLATFORM =
            List.of("169.254.0.0/16", "168.63.129.16/32", "100.100.100.200/32", "fd00:ec2::/32", "fe80::/10");

    private static final String GLOBAL_IPV6 = "2000::/3";

    private final List<String> opened;
    private volatile Set<InetSocketAddress> cluster = Set.of();

    /** Ends a connection attempt before any packet is sent. */
    static final class Blocked extends IOException {
        private static final long serialVersionUID = 1L;

        Blocked() {
            super("the endpoint has an internal address, which topics.allowedNetworks does not open");
        }
    }

    public AddressGuard(List<String> opened) {
        this.opened = List.copyOf(opened);
    }

    /** Notes where the members listen. Blocks to resolve their names. */
    public void protect(List<NodeAddress> members) {
        Set<InetSocketAddress> found = new HashSet<>();
        for (NodeAddress member : members) {
            try {
                for (InetAddress address : InetAddress.getAllByName(member.host())) {
                    IntStream.of(member.grpcPort(), member.httpPort(), member.peerPort())
                            .forEach(port -> found.add(new InetSocketAddress(address, port)));
                }
            } catch (UnknownHostException e) {
                LOG.debug("cannot resolve a member host={}", member.host());
            }
        }
        cluster = found;
    }

    /** False if the URL itself shows that it is refused. Names are checked at each connect. */
    public boolean mayAllow(URI url) {
        String host = Urls.host(url).equalsIgnoreCase("localhost") ? "127.0.0.1" : Urls.host(url);
        return !InetAddresses.isUriInetAddress(host)
                || allows(new InetSocketAddress(InetAddresses.forUriString(host), Urls.httpPort(url)));
    }

    boolean allows(InetSocketAddress target) {
        InetAddress address = target.getAddress();
        if (address == null
                || address.isAnyLocalAddress()
                || cluster.stream()
                        .anyMatch(own -> own.equals(target)
                                || (address.isLoopbackAddress() && own.getPort() == target.getPort()))) {
            return false;
        }
        if (within(address, PLATFORM)) {
            return within(
                    address,
                    opened.stream()
                            .filter(range -> within(InetAddresses.forString(range.replaceFirst("/.*", "")), PLATFORM))
                            .toList());
        }
        boolean internal = within(address, SPECIAL)
                || (address instanceof Inet6Address && !within(address, List.of(GLOBAL_IPV6)))
                || cluster.stream().anyMatch(own -> address.equals(own.getAddress()));
        return !internal || within(address, opened);
    }

    private static boolean within(InetAddress address, List<String> ranges) {
        return ranges.stream()
                .anyMatch(range ->
                        AddressRange.fits(address.getHostAddress(), range).orElse(false));
    }
}
