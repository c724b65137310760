package io.sluice.node.api.access;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The principals of a policy statement.
 *
 * @param everybody whether it includes everybody, even anonymous callers
 * @param names ARNs of users, roles and sessions
 * @param services of which only SNS ever calls this cluster
 * @param complete false if it also has a principal that cannot be evaluated
 */
record Principals(boolean everybody, Set<String> accounts, Set<String> names, Set<String> services, boolean complete) {
    private static final String EVERYBODY = "*";
    private static final Pattern ACCOUNT = Pattern.compile("([0-9]{12})|arn:aws:iam::([0-9]{12}):root");

    /** Names have no path here, and AWS takes no wildcard or variable in them. */
    private static final Pattern NAME = Pattern.compile(
            "arn:aws:iam::[0-9]{12}:(user|role)/[^/*?$]+" + "|arn:aws:sts::[0-9]{12}:assumed-role/[^/*?$]+/[^*?$]+");

    private static final Pattern SERVICE = Pattern.compile("[a-z0-9.-]+");

    Principals {
        accounts = Set.copyOf(accounts);
        names = Set.copyOf(names);
        services = Set.copyOf(services);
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

    static Principals of(JsonNode principal, PolicyParser parser) {
        boolean everybody = principal.asText().equals(EVERYBODY);
        boolean complete = parser.hasOnly(principal, Set.of("AWS", "Service"), "the principal type");
        Set<String> accounts = new HashSet<>();
        Set<String> names = new HashSet<>();
        Set<String> services = new HashSet<>();
        for (String name : listed(principal, "AWS", parser)) {
            Matcher account = ACCOUNT.matcher(name);
            if (account.matches()) {
                accounts.add(account.group(account.group(1) == null ? 2 : 1));
            } else if (name.equals(EVERYBODY)) {
                everybody = true;
            } else {
                complete &= add(name, NAME, names, parser);
            }
        }
        for (String name : listed(principal, "Service", parser)) {
            complete &= add(name, SERVICE, services, parser);
        }
        return new Principals(everybody, accounts, names, services, complete);
    }

    private static List<String> listed(JsonNode principal, String type, PolicyParser parser) {
        return principal.has(type) ? parser.texts(principal.path(type), type).orElse(List.of()) : List.of();
    }

    private static boolean add(String name, Pattern form, Set<String> known, PolicyParser parser) {
        if (!form.matcher(name).matches()) {
            return parser.unknown("the principal", name).isPresent();
        }
        known.add(name);
        return true;
    }

    Match match(RequestContext call) {
        Identity identity = call.caller().identity();
        if (call.isFromService()) {
            return everybody || services.contains(identity.name()) ? Match.CALLER : Match.NOBODY;
        }
        if (everybody || names.contains(identity.arn()) || names.contains(identity.sessionArn())) {
            return Match.CALLER;
        }
        return accounts.contains(identity.account()) ? Match.ACCOUNT : Match.NOBODY;
    }
}
