package io.sluice.node.edge.creator;

import com.google.common.net.InetAddresses;
import io.sluice.node.api.access.Caller;
import io.sluice.node.api.access.Identity;
import io.sluice.node.api.access.Scope;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.model.Creator;
import io.sluice.node.model.Format;
import java.net.InetAddress;
import java.util.Optional;

/** Converts between the caller that sets work up, and what is stored of it. */
public final class Creators {
    private Creators() {}

    /**
     * Empty in development mode, and until all nodes can store it.
     *
     * @param format that of the tablet which stores the work
     */
    public static Optional<Creator> of(ApiCall call, int format) {
        Identity identity = call.caller().identity();
        if (identity.trusted() || format < Format.CREATORS) {
            return Optional.empty();
        }
        return Optional.of(new Creator(
                identity.account(),
                identity.name(),
                identity.session(),
                identity.isRole() ? "" : identity.credential(),
                call.caller()
                        .address()
                        .map(InetAddresses::toAddrString)
                        .map(Creators::withoutScope)
                        .orElse(""),
                call.action().operation()));
    }

    /** The scope of an IPv6 address names an interface of one node. */
    private static String withoutScope(String address) {
        int scope = address.indexOf('%');
        return scope < 0 ? address : address.substring(0, scope);
    }

    /** As listings show it. */
    public static String arn(Optional<Creator> creator) {
        return creator.map(Creator::arn).orElse("");
    }

    /** The work has every permission that a key can give, and its messages cross no connection of the caller's. */
    static Caller caller(Creator creator) {
        return new Caller(
                new Identity(
                        creator.account(),
                        creator.name(),
                        creator.credential(),
                        Scope.EVERYTHING,
                        false,
                        creator.session()),
                Optional.of(creator.address()).filter(text -> !text.isEmpty()).map(InetAddress::ofLiteral),
                true);
    }
}
