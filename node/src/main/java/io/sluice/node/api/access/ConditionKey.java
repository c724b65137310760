package io.sluice.node.api.access;

import static io.sluice.node.api.access.RequestContext.REQUEST_TAG;
import static io.sluice.node.api.access.RequestContext.TAG_KEYS;

import java.net.InetAddress;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * A condition key whose value Sluice knows for every request, or knows to be absent. A policy looks its keys up once,
 * when it is parsed.
 *
 * @param name in lower case, because keys are case-insensitive
 * @param inRequest no value if the request lacks the key
 */
record ConditionKey(String name, Function<RequestContext, List<String>> inRequest) {
    static final String RESOURCE_TAG = "aws:resourcetag/";
    private static final String SERVICE_NAMES = "aws:principalservicenameslist";

    /** Empty if Sluice cannot tell the key's value. */
    static Optional<ConditionKey> named(String written) {
        String name = written.toLowerCase(Locale.ROOT);
        boolean tag = (name.startsWith(RESOURCE_TAG) && !name.equals(RESOURCE_TAG))
                || (name.startsWith(REQUEST_TAG) && !name.equals(REQUEST_TAG));
        if (tag || List.of(TAG_KEYS, "sns:protocol", "sns:endpoint").contains(name)) {
            return Optional.of(
                    new ConditionKey(name, call -> call.operationKeys().getOrDefault(name, List.of())));
        }
        return ofPrincipal(name).or(() -> ofRequest(name)).map(values -> new ConditionKey(name, values));
    }

    boolean isResourceTag() {
        return name.startsWith(RESOURCE_TAG);
    }

    boolean isMultivalued() {
        return name.equals(TAG_KEYS) || name.equals(SERVICE_NAMES);
    }

    /** @param tags those of the resource, by their condition keys */
    List<String> values(RequestContext call, Map<String, List<String>> tags) {
        return isResourceTag() ? tags.getOrDefault(name, List.of()) : inRequest.apply(call);
    }

    /** A service calls as a user of an account, who has the name of the service. */
    private static Optional<Function<RequestContext, List<String>>> ofPrincipal(String name) {
        return Optional.ofNullable(
                switch (name) {
                    case "aws:principalarn" -> always(call -> identity(call).arn());
                    case "aws:principalaccount" -> always(call -> identity(call).account());
                    case "aws:userid" -> always(call -> identity(call).userId());
                    case "aws:username" ->
                        call -> identity(call).isRole()
                                ? List.of()
                                : List.of(identity(call).name());
                    case "aws:principaltype" ->
                        always(call -> call.isFromService()
                                ? "Service"
                                : identity(call).isRole() ? "AssumedRole" : "User");
                    case "aws:principalisawsservice" -> always(RequestContext::isFromService);
                    case "aws:principalservicename", SERVICE_NAMES ->
                        ofService(call -> identity(call).name());
                    case "aws:sourcearn" -> ofService(RequestContext::sourceArn);
                    case "aws:sourceaccount", "aws:sourceowner" ->
                        ofService(call -> call.sourceArn().split(":", -1)[4]);
                    default -> null;
                });
    }

    private static Optional<Function<RequestContext, List<String>>> ofRequest(String name) {
        return Optional.ofNullable(
                switch (name) {
                    case "aws:resourceaccount" -> always(RequestContext::owner);
                    case "aws:requestedregion" -> always(call -> call.arn().split(":", 5)[3]);
                    // No service here calls another with the credentials of its own caller.
                    case "aws:viaawsservice" -> call -> call.isFromService() ? List.of() : List.of("false");
                    case "aws:sourceip" ->
                        call -> call.caller()
                                .address()
                                .map(InetAddress::getHostAddress)
                                .map(List::of)
                                .orElse(List.of());
                    case "aws:securetransport" -> always(call -> call.caller().secure());
                    case "aws:currenttime" -> always(RequestContext::now);
                    case "aws:epochtime" -> always(call -> call.now().getEpochSecond());
                    default -> null;
                });
    }

    private static Function<RequestContext, List<String>> always(Function<RequestContext, Object> value) {
        return call -> List.of(value.apply(call).toString());
    }

    private static Function<RequestContext, List<String>> ofService(Function<RequestContext, String> value) {
        return call -> call.isFromService() ? List.of(value.apply(call)) : List.of();
    }

    private static Identity identity(RequestContext call) {
        return call.caller().identity();
    }
}
