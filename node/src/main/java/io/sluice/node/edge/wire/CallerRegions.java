package io.sluice.node.edge.wire;

import io.sluice.node.edge.access.Caller;
import io.sluice.node.edge.call.ApiError;
import io.sluice.node.edge.resource.Arn;
import io.sluice.node.edge.wire.shape.Shape;
import io.sluice.node.edge.wire.shape.Structure;
import io.sluice.node.edge.wire.shape.Value;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * In development mode, lets each caller see the cluster in its own region. There is one set of resources: ARNs are
 * translated on their way in and out. Messages, tags, filters and access policies stay as they are.
 *
 * @param home the cluster's region
 */
record CallerRegions(String home) {
    private static final Pattern SCOPE = Pattern.compile("(?:/|%2F)\\d{8}(?:/|%2F)([a-z0-9-]{1,32})");

    /** The region is that of the signature, or for a link without one that of its ARN. */
    Caller place(Caller caller, WireRequest request) {
        Matcher region = (caller.identity().isAnonymous() ? Arn.REGION : SCOPE)
                .matcher(request.header("authorization").orElse(request.query().replace("%3A", ":")));
        return region.find() && !region.group(1).equals(home) ? caller.inRegion(region.group(1)) : caller;
    }

    void translateRequest(Structure request, Caller caller) {
        caller.region().ifPresent(region -> translate(request, region::equals, home));
    }

    void translateResponse(Structure response, Caller caller) {
        caller.region().ifPresent(region -> translate(response, home::equals, region));
    }

    ApiError translateError(ApiError error, Caller caller) {
        return caller.region()
                .map(to -> new ApiError(
                        error.shape(),
                        Arn.REGION
                                .matcher(error.text())
                                .replaceAll(region -> region.group().equals(home) ? to : region.group())))
                .orElse(error);
    }

    private static Structure translate(Structure structure, Predicate<String> from, String to) {
        String attribute = "";
        for (Shape.Member member : structure.shape().members()) {
            Value value = structure.of(member);
            if (value instanceof Value.Text text && member.name().equals("AttributeName")) {
                attribute = text.text();
            } else if (value != null && !member.name().equalsIgnoreCase("tags")) {

                structure.put(
                        member,
                        translate(member.name().equals("AttributeValue") ? attribute : member.name(), value, from, to));
            }
        }
        return structure;
    }

    private static Value translate(String name, Value value, Predicate<String> from, String to) {
        if (value instanceof Value.Text text && holdsArns(name, text.text())) {
            return new Value.Text(Arn.REGION
                    .matcher(text.text())
                    .replaceAll(region -> from.test(region.group()) ? to : region.group()));
        }
        if (value instanceof Value.Sequence list) {
            return new Value.Sequence(list.elements().stream()
                    .map(element -> translate(name, element, from, to))
                    .toList());
        }
        if (value instanceof Value.Table map) {
            Map<String, Value> entries = new LinkedHashMap<>(map.entries());
            entries.replaceAll((key, entry) -> translate(key, entry, from, to));
            return new Value.Table(entries);
        }
        return value instanceof Structure inner ? translate(inner, from, to) : value;
    }

    private static boolean holdsArns(String name, String text) {
        return name.startsWith("Redrive")
                || (text.startsWith("arn:") && name.matches("\\w*(Arn|ARN)|TableName"))
                // Subscriptions know the regions of their queues and streams.
                || (name.equals("Endpoint") && text.startsWith("arn:aws:sns:"));
    }
}
