package io.sluice.node.edge.access;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The principals of a policy statement.
 *
 * @param everybody whether it includes everybody, even anonymous callers
 * @param names accounts and ARNs; other kinds, such as services, are ignored because they never call this cluster
 */
record Principals(boolean everybody, List<String> names, List<String> services) {
    private static final String EVERYBODY = "*";
    private static final Pattern ACCOUNT = Pattern.compile("[0-9]{12}");

    Principals {
        names = List.copyOf(names);
        services = List.copyOf(services);
    }

    /** How a statement's principals match a caller. */
    enum Match {
        /** They do not include the caller. */
        NOBODY,
        /** They include the caller's account. */
        ACCOUNT,
        /** They include the caller by name, or everybody. */
        CALLER
    }

    static Principals of(JsonNode principal) {
        if (principal.isTextual()) {
            return new Principals(principal.asText().equals(EVERYBODY), List.of(), List.of());
        }
        List<String> names = PolicyValues.texts(principal.path("AWS"));
        return new Principals(names.contains(EVERYBODY), names, PolicyValues.texts(principal.path("Service")));
    }

    Match match(RequestContext call) {
        Identity identity = call.caller().identity();
        if (call.isFromService()) {
            return everybody || services.contains(identity.name()) ? Match.CALLER : Match.NOBODY;
        }
        if (everybody || names.contains(identity.arn()) || names.contains(identity.sessionArn())) {
            return Match.CALLER;
        }
        for (String name : names) {
            boolean root = name.startsWith("arn:aws:iam::") && name.endsWith(":root");
            String account = root ? name.substring("arn:aws:iam::".length(), name.length() - ":root".length()) : name;
            if (ACCOUNT.matcher(account).matches() && account.equals(identity.account())) {
                return Match.ACCOUNT;
            }
        }
        return Match.NOBODY;
    }
}
