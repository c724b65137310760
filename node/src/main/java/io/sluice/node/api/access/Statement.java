package io.sluice.node.api.access;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.node.api.access.Principals.Match;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * A statement of a policy. A part that cannot be evaluated counts as fulfilled in a denial, and as not fulfilled in a
 * permission.
 *
 * @param denies whether it denies what it matches; otherwise it allows it
 * @param principals who the statement applies to
 * @param notPrincipal whether it applies to everybody except {@code principals}
 * @param actions patterns in lower case
 */
record Statement(
        boolean denies,
        Principals principals,
        boolean notPrincipal,
        Patterns actions,
        Patterns resources,
        List<Condition> conditions) {
    private static final Set<String> ELEMENTS = Set.of(
            "Sid",
            "Effect",
            "Principal",
            "NotPrincipal",
            "Action",
            "NotAction",
            "Resource",
            "NotResource",
            "Condition");
    private static final Pattern ACTION = Pattern.compile("\\*|[\\w*?-]+:[\\w*?]+");

    /** A variable may stand only in the last part of an ARN. */
    private static final Pattern EARLY_VARIABLE = Pattern.compile("([^:$]*+:){0,4}[^:$]*+\\$\\{");

    Statement {
        conditions = List.copyOf(conditions);
    }

    /**
     * The actions or the resources of a statement.
     *
     * @param negated whether the statement applies to all that these do not match
     * @param complete false if it has a further one that cannot be evaluated
     */
    record Patterns(List<PolicyText> texts, boolean negated, boolean complete) {
        static Patterns of(Optional<List<Optional<PolicyText>>> parsed, boolean negated) {
            List<Optional<PolicyText>> all = parsed.orElse(List.of(Optional.empty()));
            return new Patterns(
                    all.stream().flatMap(Optional::stream).toList(), negated, !all.contains(Optional.empty()));
        }

        boolean include(String text, RequestContext call, Map<String, List<String>> tags, boolean otherwise) {
            for (PolicyText one : texts) {
                Optional<String> pattern = one.in(call, tags);
                if (pattern.isPresent() && Wildcards.matchEscaped(pattern.get(), text)) {
                    return !negated;
                }
            }
            return complete ? negated : otherwise;
        }
    }

    /** @param understood false if the policy has an element beside its statements that cannot be evaluated */
    static Statement of(JsonNode node, boolean understood, PolicyParser parser) {
        boolean denies = !node.path("Effect").asText().equals("Allow");
        boolean butThem = node.has("NotPrincipal");
        List<Condition> conditions = new ArrayList<>(Condition.all(node.path("Condition"), parser));
        if (!parser.hasOnly(node, ELEMENTS, "the element") || !understood) {
            conditions.add(new Condition.Unknown());
        }
        Principals principals = Principals.of(node.path(butThem ? "NotPrincipal" : "Principal"), parser);
        if (denies && !butThem && !node.has("Principal")) {
            var unused = parser.unknown("a denial without", "Principal");
            principals = new Principals(false, Set.of(), Set.of(), Set.of(), false);
        }
        return new Statement(denies, principals, butThem, actions(node, parser), resources(node, parser), conditions);
    }

    private static Patterns actions(JsonNode node, PolicyParser parser) {
        String name = node.has("NotAction") ? "NotAction" : "Action";
        return Patterns.of(
                parser.texts(node.path(name), name)
                        .map(all -> all.stream()
                                .map(action -> ACTION.matcher(action).matches()
                                        ? PolicyText.parse(action.toLowerCase(Locale.ROOT), true, parser)
                                        : parser.<PolicyText>unknown("the action", action))
                                .toList()),
                node.has("NotAction"));
    }

    /** A statement that names none is about the resource that has the policy. */
    private static Patterns resources(JsonNode node, PolicyParser parser) {
        boolean negated = node.has("NotResource");
        if (negated == node.has("Resource")) {
            return negated
                    ? Patterns.of(parser.unknown("Resource together with", "NotResource"), true)
                    : new Patterns(List.of(), true, true);
        }
        String name = negated ? "NotResource" : "Resource";
        return Patterns.of(
                parser.texts(node.path(name), name)
                        .map(all -> all.stream()
                                .map(arn -> parser.hasVariables()
                                                && EARLY_VARIABLE.matcher(arn).lookingAt()
                                        ? parser.<PolicyText>unknown("a variable before the name in", arn)
                                        : PolicyText.parse(arn, true, parser))
                                .toList()),
                negated);
    }

    /**
     * How the statement applies to the caller; {@code NOBODY} if it does not apply to the request.
     *
     * @param tags those of the resource, by their condition keys
     */
    Match match(RequestContext call, Map<String, List<String>> tags) {
        if (!actions.include(call.action().comparable(), call, tags, denies)
                || !resources.include(call.arn(), call, tags, denies)) {
            return Match.NOBODY;
        }
        for (Condition condition : conditions) {
            if (!condition.holds(call, tags, denies)) {
                return Match.NOBODY;
            }
        }
        Match named = principals.match(call);
        if (!notPrincipal) {
            return denies && !principals.complete() ? Match.CALLER : named;
        }
        // As on AWS, naming an account does not exempt its users from a denial.
        boolean applies = denies ? named != Match.CALLER : named == Match.NOBODY && principals.complete();
        return applies ? Match.CALLER : Match.NOBODY;
    }
}
