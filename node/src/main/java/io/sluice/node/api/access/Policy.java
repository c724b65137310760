package io.sluice.node.api.access;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A parsed resource policy, with the tags of its resource. Immutable. */
public final class Policy {
    private static final ObjectMapper JSON = new ObjectMapper();

    private static final Set<String> ELEMENTS = Set.of("Version", "Id", "Statement");

    private final List<Statement> statements;
    private final List<Statement> forUnknownCaller;
    private final List<Statement> forNamedCaller;
    private final Optional<String> problem;
    private final boolean readsTags;

    /** By their condition keys. */
    private final Map<String, List<String>> tags;

    private Policy(
            List<Statement> statements,
            List<Statement> forUnknownCaller,
            List<Statement> forNamedCaller,
            Optional<String> problem,
            boolean readsTags,
            Map<String, List<String>> tags) {
        this.statements = List.copyOf(statements);
        this.forUnknownCaller = List.copyOf(forUnknownCaller);
        this.forNamedCaller = List.copyOf(forNamedCaller);
        this.problem = problem;
        this.readsTags = readsTags;
        this.tags = tags;
    }

    /** What a policy says about a request; an explicit denial overrides everything else. */
    public enum Finding {
        /** A statement denies the request. */
        DENIED,
        /** A statement that names the caller or everybody allows the request. */
        ALLOWED,
        /** A statement allows the request to the caller's account, which may delegate the permission to the caller. */
        ALLOWED_TO_ACCOUNT,
        /** No statement applies to the request. */
        SILENT
    }

    /** The stored policy of a resource with these tags; empty for the empty text. */
    public static Optional<Policy> of(String document, Map<String, String> tags) {
        return document.isEmpty()
                ? Optional.empty()
                : Optional.of(parse(document).withTags(tags));
    }

    /** Parses a policy whose form was validated when it was set. */
    static Policy parse(String document) {
        JsonNode policy;
        try {
            policy = JSON.readTree(document);
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("a stored policy is not JSON", e);
        }
        PolicyParser parser = new PolicyParser(policy.path("Version").asText());
        boolean understood = parser.hasOnly(policy, ELEMENTS, "the element");
        JsonNode statements = policy.path("Statement");
        List<Statement> read = new ArrayList<>();
        List<Statement> forUnknownCaller = new ArrayList<>();
        List<Statement> forNamedCaller = new ArrayList<>();
        for (JsonNode statement : statements.isArray() ? statements : List.of(statements)) {
            read.add(Statement.of(statement, understood, parser));
            UnknownCallers.statement(statement, false)
                    .ifPresent(kept -> forUnknownCaller.add(Statement.of(kept, understood, parser)));
            UnknownCallers.statement(statement, true)
                    .ifPresent(kept -> forNamedCaller.add(Statement.of(kept, understood, parser)));
        }
        return new Policy(read, forUnknownCaller, forNamedCaller, parser.problem(), parser.readsTags(), Map.of());
    }

    /** Names the first part of a well-formed policy that Sluice cannot evaluate. */
    public static Optional<String> problemOf(String document) {
        try {
            var unused = JSON.reader()
                    .with(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
                    .readTree(document);
        } catch (JsonProcessingException repeated) {
            // Only the last of two such members would count.
            return Optional.of("an object with a repeated member (" + repeated.getOriginalMessage() + ")");
        }
        return parse(document).problem;
    }

    /** Names the first part that Sluice cannot evaluate. Such a part never allows, and always denies. */
    public Optional<String> problem() {
        return problem;
    }

    /** Whether a decision may depend on the tags of the resource. */
    public boolean readsTags() {
        return readsTags;
    }

    public Policy withTags(Map<String, String> ofResource) {
        return readsTags
                ? new Policy(
                        statements,
                        forUnknownCaller,
                        forNamedCaller,
                        problem,
                        true,
                        RequestContext.byConditionKey(ConditionKey.RESOURCE_TAG, ofResource))
                : this;
    }

    /** As it applies to work whose creator was not stored: see {@link UnknownCallers}. */
    public Policy forUnknownCaller(boolean named) {
        List<Statement> kept = named ? forNamedCaller : forUnknownCaller;
        return new Policy(kept, forUnknownCaller, forNamedCaller, problem, readsTags, tags);
    }

    /** Evaluates the policy for a request. */
    Finding about(RequestContext call) {
        Finding finding = Finding.SILENT;
        for (Statement statement : statements) {
            Principals.Match whom = statement.match(call, tags);
            if (whom == Principals.Match.NOBODY) {
                continue;
            }
            if (statement.denies()) {
                return Finding.DENIED;
            }
            if (whom == Principals.Match.CALLER) {
                finding = Finding.ALLOWED;
            } else if (finding == Finding.SILENT) {
                finding = Finding.ALLOWED_TO_ACCOUNT;
            }
        }
        return finding;
    }
}
