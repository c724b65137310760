package io.sluice.node.edge.topic.settings;

import io.sluice.node.api.message.MessageText;
import io.sluice.node.api.topic.PlatformArn;
import io.sluice.node.api.topic.Push;
import io.sluice.node.api.topic.TopicErrors;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** Checks the attributes of platform applications and device endpoints. */
public final class PlatformAttributes {
    public static final String USER_DATA = "CustomUserData";

    private static final String REASON = "Attributes Reason: ";
    private static final int VALUE_BYTES_MAX = 2048;
    private static final int CREDENTIAL_BYTES_MAX = 8192;
    private static final String OF_APPLICATION = "Enabled|Platform(Credential|Principal)|ApplePlatform(Team|Bundle)ID"
            + "|Event(Endpoint(Created|Deleted|Updated)|DeliveryFailure)|(Success|Failure)FeedbackRoleArn"
            + "|SuccessFeedbackSampleRate";

    private PlatformAttributes() {}

    public static Map<String, String> ofApplication(String platform, Map<String, String> given) {
        Map<String, String> checked = check(given, OF_APPLICATION);
        boolean principal = given.containsKey(Push.PRINCIPAL);
        boolean credential = given.containsKey(Push.CREDENTIAL);
        TopicErrors.require(
                !principal || credential, REASON + "PlatformPrincipal attribute provided without PlatformCredential");
        TopicErrors.require(
                !credential || principal || platform.equals("GCM"),
                REASON + "PlatformCredential attribute provided without PlatformPrincipal");
        TopicErrors.require(
                given.getOrDefault("ApplePlatformBundleID", "").matches("[\\w.-]*"),
                REASON + "Invalid value for attribute: ApplePlatformBundleID");
        return checked;
    }

    public static Map<String, String> ofDevice(Map<String, String> given) {
        TopicErrors.require(!"".equals(given.get(PlatformArn.TOKEN)), "Token Reason: cannot be empty");
        return check(given, "Enabled|Token|" + USER_DATA);
    }

    private static Map<String, String> check(Map<String, String> given, String names) {
        Map<String, String> checked = new TreeMap<>(given);
        checked.forEach((name, value) -> {
            int max = name.startsWith("Platform") ? CREDENTIAL_BYTES_MAX : VALUE_BYTES_MAX;
            String invalid = REASON + "Invalid value for attribute: " + name;
            TopicErrors.require(name.matches(names), REASON + "Invalid attribute name: " + name);
            TopicErrors.require(
                    value.getBytes(StandardCharsets.UTF_8).length <= max,
                    invalid + ": must be at most " + max + " bytes long in UTF-8 encoding");
            TopicErrors.require(
                    name.equals(PlatformArn.ENABLED) ? value.matches("(?i)true|false") : MessageText.isLegal(value),
                    invalid);
        });
        checked.computeIfPresent(PlatformArn.ENABLED, (name, value) -> value.toLowerCase(Locale.ROOT));
        return checked;
    }
}
