package io.sluice.node.edge.wire;

import io.sluice.node.api.access.Caller;
import io.sluice.node.api.call.ApiError;
import io.sluice.node.api.resource.Arn;
import io.sluice.node.edge.wire.shape.Structure;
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

    private static void translate(Structure structure, Predicate<String> from, String to) {
        NamedTexts.replace(
                structure,
                (name, text) -> holdsArns(name, text)
                        ? Arn.REGION.matcher(text).replaceAll(region -> from.test(region.group()) ? to : region.group())
                        : text);
    }

    static boolean holdsArns(String name, String text) {
        return name.startsWith("Redrive")
                || (text.startsWith("arn:") && name.matches("\\w*(Arn|ARN)|TableName"))
                // Subscriptions know the regions of their queues and streams.
                || (name.equals("Endpoint") && text.startsWith("arn:aws:sns:"));
    }
}
