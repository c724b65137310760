package io.sluice.node.api.topic;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Map;
import java.util.Optional;

/**
 * A notification for one device.
 *
 * @param application the attributes of its platform application, with the credential in the clear
 * @param payload JSON as the platform wants it; for FCM the member {@code message} without the token, and with
 *     {@link #VALIDATE_ONLY}
 * @param headers further headers for APNs
 * @param secondsLeft of its time to live
 */
public record Push(
        String platform,
        Map<String, String> application,
        String deviceToken,
        ObjectNode payload,
        Map<String, String> headers,
        Optional<Long> secondsLeft) {
    public static final String VALIDATE_ONLY = "validate_only";
    public static final String CREDENTIAL = "PlatformCredential";
    public static final String PRINCIPAL = "PlatformPrincipal";

    public static boolean isApple(String platform) {
        return platform.startsWith("APNS") || platform.startsWith("MACOS");
    }

    public String attribute(String name) {
        return application.getOrDefault(name, "");
    }

    @Override
    public String toString() {
        return "To: " + platform + " " + deviceToken + "\n\n" + payload;
    }
}
