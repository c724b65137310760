package io.sluice.client.cli.template;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Map;
import java.util.Optional;

/**
 * Translates the connectors for which SAM generates a policy of a queue or a topic: from a topic to a queue, and from a
 * rule of EventBridge to either. All others concern roles and functions.
 */
record Connectors(Resources resources) {
    private static final String TOPIC = "AWS::SNS::Topic";
    private static final String RULE = "AWS::Events::Rule";
    private static final Map<String, String> SERVICES = Map.of(TOPIC, "sns", RULE, "events");

    /** Takes any resource: an {@code AWS::Serverless::Connector}, or one that has {@code Connectors}. */
    void add(Value resource) {
        String type = Stack.typeOf(resource);
        if (type.equals("AWS::Serverless::Connector")) {
            Value source = resource.member("Properties").member("Source");
            add(resource, declared(source), source);
        } else if (SERVICES.containsKey(type)) {
            for (Value connector : resource.member("Connectors").members()) {
                add(connector, Optional.of(resource), connector);
            }
        }
    }

    private void add(Value connector, Optional<Value> declared, Value source) {
        String type = typeOf(declared, source);
        for (Value destination :
                connector.member("Properties").member("Destination").elements()) {
            Optional<Kind> kind = Kind.of(typeOf(declared(destination), destination));
            if (type.equals(TOPIC) && kind.equals(Optional.of(Kind.QUEUE))) {
                var unused = grant(connector, declared, source, Kind.QUEUE, destination);
            } else if (type.equals(RULE)) {
                // No rule runs here, so its policy is worth no error.
                var unused = kind.filter(one -> one == Kind.QUEUE || one == Kind.TOPIC)
                        .flatMap(one -> Stack.ifResolved(() -> grant(connector, declared, source, one, destination)));
            }
        }
    }

    /** Returns false if a condition rules it out. */
    private boolean grant(Value connector, Optional<Value> declared, Value source, Kind kind, Value destination) {
        Stack stack = resources.stack;
        Optional<Value> target = declared(destination);
        if (!stack.isEnabled(connector)
                || !declared.map(stack::isEnabled).orElse(true)
                || !target.map(stack::isEnabled).orElse(true)) {
            return false;
        }
        ObjectNode principal =
                Json.newObject().put("Service", SERVICES.get(typeOf(declared, source)) + ".amazonaws.com");
        resources.grant(
                kind,
                arnOf(target, destination),
                principal,
                stack.withPlaceholders(() -> arnOf(declared, source).text()));
        resources.taken.add(connector);
        return true;
    }

    private Optional<Value> declared(Value reference) {
        return reference.member("Id").ifGiven(id -> {
            id.require(resources.stack.resources().has(id.text()), "there is no resource " + id.text());
            return resources.stack.resources().member(id.text());
        });
    }

    private static String typeOf(Optional<Value> declared, Value reference) {
        return declared.map(Stack::typeOf)
                .orElseGet(() -> reference.member("Type").textOr(""));
    }

    private Value arnOf(Optional<Value> declared, Value reference) {
        return declared.map(resource -> resources.stack.attribute(reference, resource.name(), "Arn"))
                .orElseGet(() -> reference.member("Arn"));
    }
}
