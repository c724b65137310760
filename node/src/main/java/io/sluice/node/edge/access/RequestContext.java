package io.sluice.node.edge.access;

import java.net.InetAddress;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * The properties of a request that policies can refer to.
 *
 * @param arn ARN of the resource
 * @param owner account that owns the resource
 * @param now time of the decision
 * @param sourceArn the resource for which a service calls; empty if a user calls
 * @param operationKeys the condition keys that the operation adds, in lower case
 */
public record RequestContext(
        Caller caller,
        Action action,
        String arn,
        String owner,
        Instant now,
        String sourceArn,
        Map<String, String> operationKeys) {
    public RequestContext(Caller caller, Action action, String arn, String owner, Instant now, String sourceArn) {
        this(caller, action, arn, owner, now, sourceArn, Map.of());
    }

    public RequestContext(Caller caller, Action action, String arn, String owner, Instant now) {
        this(caller, action, arn, owner, now, "");
    }

    boolean isFromService() {
        return !sourceArn.isEmpty();
    }

    /** The value of a condition key, if the request has one; keys are case-insensitive. */
    Optional<String> value(String key) {
        Identity identity = caller.identity();
        return switch (key.toLowerCase(Locale.ROOT)) {
            case "aws:principalarn" -> Optional.of(identity.arn());
            case "aws:principalaccount" -> Optional.of(identity.account());
            case "aws:principaltype" ->
                Optional.of(isFromService() ? "Service" : identity.isRole() ? "AssumedRole" : "User");
            case "aws:sourcearn" -> Optional.of(sourceArn).filter(any -> isFromService());
            case "aws:sourceaccount", "aws:sourceowner" ->
                Optional.of(identity.account()).filter(any -> isFromService());
            case "aws:username" -> Optional.of(identity.name()).filter(any -> !identity.isRole());
            case "aws:userid" -> Optional.of(identity.userId());
            case "aws:resourceaccount" -> Optional.of(owner);
            case "aws:sourceip" -> caller.address().map(InetAddress::getHostAddress);
            case "aws:securetransport" -> Optional.of(Boolean.toString(caller.secure()));
            case "aws:currenttime" -> Optional.of(now.toString());
            case "aws:epochtime" -> Optional.of(Long.toString(now.getEpochSecond()));
            default -> Optional.ofNullable(operationKeys.get(key.toLowerCase(Locale.ROOT)));
        };
    }

    RequestContext as(Action other) {
        return new RequestContext(caller, other, arn, owner, now, sourceArn, operationKeys);
    }
}
