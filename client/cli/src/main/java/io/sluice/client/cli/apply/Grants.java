package io.sluice.client.cli.apply;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.collect.ImmutableList;
import com.google.common.hash.Hashing;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The statements that SAM generates for the policy of one queue or topic. A topic's messages are dropped at a queue
 * whose policy does not allow them. So these statements only ever add to a policy, and no file removes them.
 */
record Grants(List<JsonNode> generated) {
    private static final String STATEMENT = "Statement";
    private static final String SID = "Sid";
    private static final String SID_PREFIX = "SamGenerated";

    /** What a queue without a policy accepts. */
    private static final String OWN_TOPICS = """
            {"Version": "2012-10-17", "Statement": [{"Sid": "TopicsOfThisAccount", "Effect": "Allow",
             "Principal": {"Service": "sns.amazonaws.com"}, "Action": "sqs:SendMessage", "Resource": "%s",
             "Condition": {"StringEquals": {"aws:SourceAccount": "%s"}}}]}""";

    /**
     * The policy to set, or empty to leave it alone.
     *
     * @param given the file's policy, if it names one; the empty text removes it
     * @param current the empty text if there is none
     */
    Optional<String> joinedWith(Optional<String> given, String current) {
        List<JsonNode> grants = new ArrayList<>();
        statements(current).stream()
                .filter(statement -> statement.path(SID).asText().startsWith(SID_PREFIX))
                .forEach(grants::add);
        generated.forEach(statement -> grants.add(labelled(statement)));
        if (generated.isEmpty() && (grants.isEmpty() || given.orElse("").isEmpty())) {
            return given;
        }
        String base = given.orElse(current).isEmpty() ? ownTopics() : given.orElse(current);
        Set<String> ids = new HashSet<>();
        statements(base).forEach(statement -> ids.add(statement.path(SID).asText()));
        grants.removeIf(statement -> !ids.add(statement.path(SID).asText()));
        ArrayNode all =
                JsonNodeFactory.instance.arrayNode().addAll(statements(base)).addAll(grants);
        // The cluster words the error of a policy that is no JSON.
        return Optional.of(JsonText.parse(base)
                .filter(policy -> !grants.isEmpty())
                .map(policy -> policy.set(STATEMENT, all).toString())
                .orElse(base));
    }

    /** A topic always has a policy, so this is for a queue. */
    private String ownTopics() {
        String arn = generated.get(0).path("Resource").asText();
        return OWN_TOPICS.formatted(arn, arn.split(":", -1)[4]);
    }

    static List<JsonNode> statements(String policy) {
        return JsonText.parse(policy)
                .map(object -> listed(object.path(STATEMENT)))
                .orElse(List.of());
    }

    /** A policy may have a single value in place of a list. */
    static List<JsonNode> listed(JsonNode value) {
        return value.isArray() || value.isMissingNode() ? ImmutableList.copyOf(value) : List.of(value);
    }

    private static JsonNode labelled(JsonNode statement) {
        String hash = Hashing.sha256()
                .hashString(statement.toString(), StandardCharsets.UTF_8)
                .toString();
        return statement.<ObjectNode>deepCopy().put(SID, SID_PREFIX + hash.substring(0, 12));
    }
}
