package io.sluice.node.api.topic;

import io.sluice.node.api.message.JsonObjects;
import io.sluice.node.api.message.MessageText;
import io.sluice.node.api.message.Notifications;
import io.sluice.node.api.resource.CanonicalPolicy;
import io.sluice.node.api.resource.PolicySyntax;
import io.sluice.node.command.TopicReply;
import io.sluice.node.model.Limits;
import io.sluice.node.model.topic.TopicSettings;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Validates and shows the attributes of topics. A stored value is empty if it is the default. */
public final class TopicAttributes {
    public static final String POLICY = TopicSettings.POLICY;
    public static final String DATA_PROTECTION = "DataProtectionPolicy";
    public static final String SIGNATURE_VERSION = "SignatureVersion";

    /** Not on AWS: {@code false} leaves the signature out of envelopes, which saves a millisecond per message. */
    public static final String SIGN_ENVELOPES = "SignEnvelopes";

    /** Never shown. The region in the envelopes of a topic that was created in another than the cluster's. */
    public static final String REGION = "Region";

    public static final int SIZE_BYTES_MAX = 1 << 20;
    private static final int SIZE_BYTES_MIN = 1024;
    public static final int VALUE_BYTES_MAX = 30_720;
    static final String WINDOW_RULE = "it must be a whole number of seconds from 1 to 604800";
    private static final int DISPLAY_NAME_CHARS_MAX = 100;
    private static final String FEEDBACK = "(HTTP|Firehose|Lambda|Application|SQS)";
    private static final Set<String> FIFO_ONLY =
            Set.of(TopicSettings.CONTENT_DEDUPLICATION, TopicSettings.THROUGHPUT_SCOPE);
    private static final String DEFAULT_POLICY = """
            {"Version":"2008-10-17","Id":"__default_policy_ID","Statement":[{"Sid":"__default_statement_ID",\
            "Effect":"Allow","Principal":{"AWS":"*"},"Action":["SNS:GetTopicAttributes","SNS:SetTopicAttributes",\
            "SNS:AddPermission","SNS:RemovePermission","SNS:DeleteTopic","SNS:Subscribe",\
            "SNS:ListSubscriptionsByTopic","SNS:Publish"],"Resource":"${arn}",\
            "Condition":{"StringEquals":{"AWS:SourceOwner":"${account}"}}}]}""";

    private TopicAttributes() {}

    public static SortedMap<String, String> forCreate(Map<String, String> given, boolean fifo) {
        SortedMap<String, String> stored = new TreeMap<>();
        given.forEach((name, value) -> stored.put(
                name,
                TopicErrors.inAttributes(() -> name.equals(TopicSettings.FIFO)
                        ? flag(name, value, false)
                        : check(name, value, fifo, "Unknown attribute " + name))));
        return stored;
    }

    /** Returns the value to store; {@code unknown} is the error for a name that the topic does not have. */
    public static String check(String name, String value, boolean fifo, String unknown) {
        TopicErrors.require(fifo || !FIFO_ONLY.contains(name), unknown);
        TopicErrors.require(
                value.getBytes(StandardCharsets.UTF_8).length <= VALUE_BYTES_MAX && MessageText.isLegal(value),
                name + ": must be text of at most " + VALUE_BYTES_MAX + " bytes");
        return switch (name) {
            case TopicSettings.CONTENT_DEDUPLICATION -> flag(name, value, false);
            case SIGN_ENVELOPES -> flag(name, value, true);
            case TopicSettings.THROUGHPUT_SCOPE ->
                matching(value, "Topic|MessageGroup", "Invalid FifoThroughputScope: " + value);
            case TopicSettings.SIZE_MAX -> size(value);
            case TopicSettings.KEY_WINDOW -> keyWindow(value);
            case SIGNATURE_VERSION ->
                matching(value, "[12]", name + ": Invalid value '[" + value + "]'. Must be 1 or 2.");
            case "TracingConfig" -> matching(value, "PassThrough|Active", "Invalid tracing config value: " + value);
            case "DisplayName" -> matching(value, "\\P{Cntrl}{1," + DISPLAY_NAME_CHARS_MAX + "}", name);
            case TopicSettings.ARCHIVE -> ArchivePolicies.storedArchive(value);
            case "KmsMasterKeyId" -> value;
            case POLICY -> policy(value);
            case DeliveryPolicies.ATTRIBUTE -> DeliveryPolicies.ofTopic(value);
            default -> feedback(name, value, unknown);
        };
    }

    public static SortedMap<String, String> show(TopicReply.Described topic, String arn) {
        TopicSettings settings = topic.settings();
        SortedMap<String, String> shown = new TreeMap<>(settings.attributes());
        shown.put("TopicArn", arn);
        shown.put("Owner", settings.account());
        shown.put("SubscriptionsConfirmed", Integer.toString(topic.subscriptions()));
        shown.put("SubscriptionsPending", Integer.toString(topic.unconfirmed()));
        shown.put("SubscriptionsDeleted", "0");
        shown.put(
                "EffectiveDeliveryPolicy",
                DeliveryPolicies.effectiveOfTopic(settings.attribute(DeliveryPolicies.ATTRIBUTE)));
        shown.putIfAbsent("DisplayName", "");
        shown.putIfAbsent(POLICY, defaultPolicy(arn, settings.account()));
        shown.remove(DATA_PROTECTION);
        shown.remove(REGION);
        if (settings.archiveMillis() > 0) {
            shown.put(TopicSettings.ARCHIVE, ArchivePolicies.shownArchive(settings));
            shown.put("BeginningArchiveTime", Notifications.timestamp(topic.archiveMillis()));
        }
        if (settings.isFifo()) {
            shown.putIfAbsent(TopicSettings.CONTENT_DEDUPLICATION, "false");
        }
        return shown;
    }

    public static String flag(String name, String value, boolean byDefault) {
        String flag = matching(
                value.toLowerCase(Locale.ROOT),
                "true|false",
                name + ": Invalid value [" + value + "]. Must be true or false.");
        return flag.equals(Boolean.toString(byDefault)) ? "" : flag;
    }

    public static String matching(String value, String pattern, String error) {
        TopicErrors.require(value.isEmpty() || value.matches(pattern), error);
        return value;
    }

    public static String dataProtection(String value) {
        TopicErrors.require(
                value.isEmpty()
                        || (value.length() <= VALUE_BYTES_MAX
                                && MessageText.isLegal(value)
                                && JsonObjects.parse(value).isPresent()),
                DATA_PROTECTION + " Reason: must be a JSON object of at most " + VALUE_BYTES_MAX + " characters");
        return value;
    }

    private static String size(String value) {
        int bytes = value.matches("[1-9][0-9]{0,8}") ? Integer.parseInt(value) : 0;
        TopicErrors.require(
                value.isEmpty() || (bytes >= SIZE_BYTES_MIN && bytes <= SIZE_BYTES_MAX),
                "MaximumMessageSize: " + value + " is not an integer between 1024 and 1048576 bytes");
        return value;
    }

    static boolean isKeyWindow(int seconds) {
        return seconds >= 1 && seconds <= Limits.KEY_WINDOW_MILLIS_MAX / 1000;
    }

    private static String keyWindow(String value) {
        TopicErrors.require(
                value.isEmpty() || (value.matches("[1-9][0-9]{0,8}") && isKeyWindow(Integer.parseInt(value))),
                TopicSettings.KEY_WINDOW + ": " + WINDOW_RULE);
        return value;
    }

    private static String policy(String value) {
        if (value.isEmpty()) {
            return value;
        }
        TopicErrors.require(
                JsonObjects.parse(value).filter(PolicySyntax::isValid).isPresent(), "Policy Error: null");
        return CanonicalPolicy.of(value);
    }

    private static String feedback(String name, String value, String unknown) {
        if (name.matches(FEEDBACK + "SuccessFeedbackSampleRate")) {
            return matching(
                    value, "100|[0-9]{1,2}", name + ": " + value + " value provided is not an integer between 0-100");
        }
        TopicErrors.require(name.matches(FEEDBACK + "(Success|Failure)FeedbackRoleArn"), unknown);
        return value;
    }

    public static String defaultPolicy(String arn, String account) {
        return DEFAULT_POLICY.replace("${arn}", arn).replace("${account}", account);
    }
}
