package io.sluice.node.api.access;

import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.ResourceName;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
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
 * @param operationKeys the values of the condition keys that the operation adds, by keys in lower case
 */
public record RequestContext(
        Caller caller,
        Action action,
        String arn,
        String owner,
        Instant now,
        String sourceArn,
        Map<String, List<String>> operationKeys) {
    static final String REQUEST_TAG = "aws:requesttag/";
    static final String TAG_KEYS = "aws:tagkeys";
    private static final Action SEND = Action.of(ResourceKind.QUEUE, "SendMessage");
    private static final Action PUT = Action.of(ResourceKind.STREAM, "PutRecord");

    public RequestContext(Caller caller, Action action, String arn, String owner, Instant now, String sourceArn) {
        this(caller, action, arn, owner, now, sourceArn, Map.of());
    }

    public RequestContext(Caller caller, Action action, String arn, String owner, Instant now) {
        this(caller, action, arn, owner, now, "");
    }

    /**
     * SNS delivers a message of a topic to a queue or a stream. It calls within the topic's account, unless a third
     * account has subscribed the target: that one must not write with the permissions of the topic's.
     */
    public static RequestContext ofDelivery(
            String topicArn,
            String topicAccount,
            String subscriber,
            ResourceName target,
            String targetArn,
            Instant now) {
        String account = subscriber.equals(target.account()) ? topicAccount : subscriber;
        Identity service = new Identity(account, "sns.amazonaws.com", "", Scope.EVERYTHING, false);
        return new RequestContext(
                new Caller(service, Optional.empty(), true),
                target.kind() == ResourceKind.QUEUE ? SEND : PUT,
                targetArn,
                target.account(),
                now,
                topicArn);
    }

    /** The condition keys of an operation that adds or removes tags. */
    public static Map<String, List<String>> keysOfTagging(Map<String, String> added, List<String> removed) {
        Map<String, List<String>> keys = byConditionKey(REQUEST_TAG, added);
        List<String> names = new ArrayList<>(added.keySet());
        names.addAll(removed);
        keys.put(TAG_KEYS, names);
        return keys;
    }

    /** Tags whose keys differ only in case share a condition key. */
    static Map<String, List<String>> byConditionKey(String prefix, Map<String, String> tags) {
        Map<String, List<String>> keys = new HashMap<>();
        tags.forEach(
                (key, value) -> keys.computeIfAbsent(prefix + key.toLowerCase(Locale.ROOT), any -> new ArrayList<>())
                        .add(value));
        return keys;
    }

    boolean isFromService() {
        return !sourceArn.isEmpty();
    }

    RequestContext as(Action other) {
        return new RequestContext(caller, other, arn, owner, now, sourceArn, operationKeys);
    }
}
