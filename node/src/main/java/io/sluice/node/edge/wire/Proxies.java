package io.sluice.node.edge.wire;

import com.linecorp.armeria.common.RequestHeaders;
import io.sluice.node.api.access.AddressRange;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Evaluates the forwarding headers of trusted proxies. The first of several values counts, because it comes from the
 * proxy that the client reached.
 *
 * @param trusted addresses and address ranges of the proxies
 */
public record Proxies(List<String> trusted) {
    private static final Pattern AUTHORITY = Pattern.compile("[A-Za-z0-9.:_\\[\\]-]{1,255}");
    private static final Pattern SCHEME = Pattern.compile("https?");

    public Proxies {
        trusted = List.copyOf(trusted);
    }

    /**
     * How the client reached the first proxy.
     *
     * @param scheme http or https; empty if unknown
     * @param authority host, with the port unless it is the default; empty if unknown
     */
    record Forwarded(Optional<String> scheme, Optional<String> authority) {
        private static final Forwarded NOT = new Forwarded(Optional.empty(), Optional.empty());

        /** Whether the client reached the first proxy over TLS. */
        boolean secure() {
            return scheme.filter("https"::equals).isPresent();
        }
    }

    /** What the headers of a request tell; nothing unless the sender is a trusted proxy. */
    Forwarded of(Optional<InetAddress> sender, RequestHeaders headers) {
        if (trusted.isEmpty()) {
            return Forwarded.NOT;
        }
        boolean isProxy = sender.map(InetAddress::getHostAddress)
                .filter(address -> trusted.stream()
                        .anyMatch(range -> AddressRange.fits(address, range).orElse(false)))
                .isPresent();
        return isProxy
                ? new Forwarded(
                        first(headers, "x-forwarded-proto", SCHEME), first(headers, "x-forwarded-host", AUTHORITY))
                : Forwarded.NOT;
    }

    /** Whether a text is only a host with an optional port, so that it may be used in URLs. */
    static boolean isAuthority(String text) {
        return AUTHORITY.matcher(text).matches();
    }

    private static Optional<String> first(RequestHeaders headers, String name, Pattern legal) {
        return Optional.ofNullable(headers.get(name))
                .map(value -> value.replaceFirst(",.*", "").strip())
                .filter(value -> legal.matcher(value).matches());
    }
}
