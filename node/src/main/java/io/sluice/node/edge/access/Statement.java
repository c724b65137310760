package io.sluice.node.edge.access;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Locale;

/**
 * A statement of a policy.
 *
 * @param denies whether it denies what it matches; otherwise it allows it
 * @param principals who the statement applies to
 * @param notPrincipal whether it applies to everybody except {@code principals}
 * @param actions patterns in lower case
 * @param notAction whether it applies to all actions except {@code actions}
 * @param resources ARN patterns; empty for the resource that has the policy
 * @param notResource whether it applies to all resources except {@code resources}
 */
record Statement(
        boolean denies,
        Principals principals,
        boolean notPrincipal,
        List<String> actions,
        boolean notAction,
        List<String> resources,
        boolean notResource,
        List<Condition> conditions) {
    Statement {
        actions =
                actions.stream().map(action -> action.toLowerCase(Locale.ROOT)).toList();
        resources = List.copyOf(resources);
        conditions = List.copyOf(conditions);
    }

    static Statement of(JsonNode node) {
        boolean butThem = node.has("NotPrincipal");
        boolean butActions = node.has("NotAction");
        boolean butResources = node.has("NotResource");
        return new Statement(
                !node.path("Effect").asText().equals("Allow"),
                Principals.of(node.path(butThem ? "NotPrincipal" : "Principal")),
                butThem,
                PolicyValues.texts(node.path(butActions ? "NotAction" : "Action")),
                butActions,
                PolicyValues.texts(node.path(butResources ? "NotResource" : "Resource")),
                butResources,
                Condition.all(node.path("Condition")));
    }

    /** How the statement applies to the caller; {@code NOBODY} if it does not apply to the request. */
    Principals.Match match(RequestContext call) {
        boolean about = any(actions, call.action().comparable()) != notAction
                && (resources.isEmpty() || any(resources, call.arn()) != notResource)
                // A condition that cannot be evaluated keeps a denial in force but disables a permission.
                && conditions.stream().allMatch(condition -> condition.holds(call, denies));
        if (!about) {
            return Principals.Match.NOBODY;
        }
        Principals.Match named = principals.match(call);
        if (!notPrincipal) {
            return named;
        }
        return named == Principals.Match.NOBODY ? Principals.Match.CALLER : Principals.Match.NOBODY;
    }

    private static boolean any(List<String> patterns, String text) {
        for (String pattern : patterns) {
            if (Wildcards.match(pattern, text)) {
                return true;
            }
        }
        return false;
    }
}
