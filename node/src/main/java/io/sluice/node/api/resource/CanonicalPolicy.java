package io.sluice.node.api.resource;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.regex.Pattern;

/** Normalizes resource policies to the form that AWS returns. */
public final class CanonicalPolicy {

    /** Numbers keep their notation. */
    private static final ObjectMapper JSON = JsonMapper.builder()
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
            .build();

    public static final String STATEMENT = "Statement";

    public static final String VERSION = "Version";

    public static final String VERSION_DEFAULT = "2008-10-17";

    private static final Pattern ACCOUNT = Pattern.compile("[0-9]{12}");

    private CanonicalPolicy() {}

    /**
     * Normalizes a validated policy for storage: adds the default version if there is none, and replaces account ids by
     * ARNs. Tools that set a policy poll it until it equals what AWS would return.
     */
    public static String of(String policy) {
        ObjectNode given = read(policy);
        ObjectNode document = JSON.createObjectNode();
        if (!given.has(VERSION)) {
            document.put(VERSION, VERSION_DEFAULT);
        }
        document.setAll(given);
        // A single statement may be an object instead of an array; iterating over it would yield its fields.
        JsonNode statements = document.path(STATEMENT);
        for (JsonNode statement : statements.isArray() ? statements : List.of(statements)) {
            nameAccounts(statement.path("Principal"));
            nameAccounts(statement.path("NotPrincipal"));
        }
        return document.toString();
    }

    private static void nameAccounts(JsonNode principal) {
        JsonNode names = principal.path("AWS");
        if (names instanceof ArrayNode list) {
            for (int i = 0; i < list.size(); i++) {
                list.set(i, named(list.get(i).asText()));
            }
        } else if (names.isTextual()) {
            ((ObjectNode) principal).put("AWS", named(names.asText()));
        }
    }

    private static String named(String principal) {
        return ACCOUNT.matcher(principal).matches() ? root(principal) : principal;
    }

    public static String root(String account) {
        return "arn:aws:iam::" + account + ":root";
    }

    public static ObjectNode read(String policy) {
        try {
            return (ObjectNode) JSON.readTree(policy);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("a stored policy was checked and is not JSON", e);
        }
    }
}
