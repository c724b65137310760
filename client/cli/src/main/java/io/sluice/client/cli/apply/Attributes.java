package io.sluice.client.cli.apply;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.api.v1.CheckDefinitionResponse;
import io.sluice.client.SluiceException;
import io.sluice.client.cli.support.QueueLimits;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** The attributes that a file gives a queue, a topic or a subscription, checked by the cluster. */
final class Attributes {
    static final String POLICY = "Policy";

    private final Map<String, String> wanted = new TreeMap<>();
    private final Function<Map<String, String>, CheckDefinitionResponse> check;
    private final CheckDefinitionResponse valid;

    /** @param policy gets the file's policy, if it names one, and returns the one to set */
    Attributes(
            Plan plan,
            YamlValue resource,
            Map<String, String> implied,
            UnaryOperator<Optional<String>> policy,
            Function<Map<String, String>, CheckDefinitionResponse> check) {
        this.check = check;
        List<YamlValue> given = resource.member("attributes").members();
        wanted.putAll(implied);
        given.forEach(attribute -> wanted.put(attribute.name(), value(plan, resource, attribute)));
        policy.apply(Optional.ofNullable(wanted.get(POLICY))).ifPresent(joined -> wanted.put(POLICY, joined));
        if (implied.isEmpty()) {
            wanted.entrySet()
                    .removeIf(one -> one.getKey().matches("Fifo(Queue|Topic)")
                            && one.getValue().equalsIgnoreCase("false"));
        }
        try {
            valid = check.apply(wanted);
        } catch (SluiceException.Rejected refused) {
            throw culprit(resource, given, implied, refused).wrong(String.valueOf(refused.getMessage()));
        }
    }

    Map<String, String> wanted() {
        return new TreeMap<>(wanted);
    }

    String identifier() {
        return valid.getIdentifier();
    }

    /** Those that the resource does not have yet. The cluster may show a value otherwise than it was written. */
    Map<String, String> missingFrom(Map<String, String> current) {
        Map<String, String> missing = wanted();
        missing.entrySet().removeIf(one -> means(one.getKey(), one.getValue(), current.getOrDefault(one.getKey(), "")));
        return missing;
    }

    private boolean means(String name, String value, String current) {
        if (JsonText.meaning(value).equals(JsonText.meaning(current))) {
            return true;
        }
        Map<String, String> other = wanted();
        other.put(name, current);
        other.remove(name, "");
        try {
            return check.apply(other)
                    .getAttributesMap()
                    .getOrDefault(name, "")
                    .equals(valid.getAttributesMap().getOrDefault(name, ""));
        } catch (SluiceException.Rejected conflicts) {
            return false;
        }
    }

    private static String value(Plan plan, YamlValue resource, YamlValue attribute) {
        String text = attribute.textOrJson(YamlValue.Scalars.TYPED);
        return switch (attribute.name()) {
            case JsonText.REDRIVE_POLICY ->
                JsonText.withTarget(text, target -> plan.deadLetterArn(attribute, plan.localized(target)));
            case QueueLimits.BYTES, QueueLimits.MESSAGES ->
                attribute.blame(() -> QueueLimits.plain(attribute.name(), text));
            case POLICY, "RedriveAllowPolicy" -> policy(plan, attribute);
            case "FilterPolicy" ->
                resource.member("attributes")
                                .member("FilterPolicyScope")
                                .ifGiven(YamlValue::text)
                                .equals(Optional.of("MessageBody"))
                        ? text
                        : filterOfAttributes(attribute, text);
            default -> text;
        };
    }

    /** A policy of the file as it reads in this cluster. */
    static String policy(Plan plan, YamlValue attribute) {
        String policy = plan.home().inOwnRegion(plan.localized(attribute.textOrJson(YamlValue.Scalars.POLICY)));
        for (JsonNode statement : Grants.statements(policy)) {
            List<JsonNode> resources = Grants.listed(statement.path("Resource"));
            attribute.require(
                    resources.isEmpty()
                            || resources.stream()
                                    .anyMatch(arn ->
                                            plan.home().foreignArn(arn.asText()).isEmpty()),
                    "a statement would never apply, because its Resource " + statement.path("Resource")
                            + " is not in the region " + plan.home().region() + " and the account "
                            + plan.home().account());
        }
        plan.home()
                .foreignArn(policy)
                .ifPresent(arn -> plan.warn(
                        attribute,
                        "names " + arn + "..., but these resources have the region "
                                + plan.home().region() + " and the account "
                                + plan.home().account()));
        return policy;
    }

    /** Attributes of messages are mostly texts, so True may mean either. A wrong guess would drop messages. */
    private static String filterOfAttributes(YamlValue attribute, String typed) {
        attribute.require(
                attribute.textOrJson(YamlValue.Scalars.LITERAL).equals(typed),
                "has a value such as True or ~, which may be a text; write true, false or null, or quote the text");
        return typed;
    }

    /** Adds the attributes one by one until the same refusal comes. */
    private YamlValue culprit(
            YamlValue resource, List<YamlValue> given, Map<String, String> implied, Exception refusal) {
        Map<String, String> tried = new TreeMap<>(implied);
        YamlValue last = resource;
        for (YamlValue next :
                given.stream().filter(one -> wanted.containsKey(one.name())).toList()) {
            try {
                var unused = check.apply(tried);
            } catch (SluiceException.Rejected refused) {
                if (Objects.equals(refused.getMessage(), refusal.getMessage())) {
                    break;
                }
            }
            tried.put(next.name(), wanted.getOrDefault(next.name(), ""));
            last = next;
        }
        return last;
    }
}
