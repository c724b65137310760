package io.sluice.node.edge.access;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.ArrayList;
import java.util.List;

/** A parsed resource policy. Immutable. */
public final class Policy {
    private static final ObjectMapper JSON = new ObjectMapper();

    private final List<Statement> statements;

    private Policy(List<Statement> statements) {
        this.statements = List.copyOf(statements);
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

    /** Parses a stored policy, which was validated when it was set. */
    public static Policy parse(String document) {
        JsonNode statements;
        try {
            statements = JSON.readTree(document).path("Statement");
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("a stored policy is not JSON", e);
        }
        List<Statement> read = new ArrayList<>();
        if (statements.isArray()) {
            statements.forEach(statement -> read.add(Statement.of(statement)));
        } else {
            read.add(Statement.of(statements));
        }
        return new Policy(read);
    }

    /** Evaluates the policy for a request. */
    Finding about(RequestContext call) {
        Finding finding = Finding.SILENT;
        for (Statement statement : statements) {
            Principals.Match whom = statement.match(call);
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
