package io.sluice.node.api.topic;

import com.google.common.hash.Hashing;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.api.call.ErrorShape;
import io.sluice.node.api.resource.Arn;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.topic.AccountEntry;
import java.nio.charset.StandardCharsets;

/**
 * Names a platform application or one of its device endpoints. The last part of the ARN is the key of its entry.
 *
 * @param device empty for an application
 */
public record PlatformArn(String platform, String name, String device) {
    public static final String PROTOCOL = "application";
    public static final String ENABLED = "Enabled";
    public static final String TOKEN = "Token";

    public static PlatformArn application(TopicArns arns, ApiCall call, String text) {
        return parse(arns, call, text, "PlatformApplicationArn", "app", 3);
    }

    public PlatformArn application() {
        return new PlatformArn(platform, name, "");
    }

    public static PlatformArn device(TopicArns arns, ApiCall call, String text, String parameter) {
        return parse(arns, call, text, parameter, "endpoint", 4);
    }

    /** Of an ARN or key that was checked before. */
    public static PlatformArn ofStored(String text) {
        String[] parts = text.split("/", -1);
        return new PlatformArn(parts[1], parts[2], parts.length > 3 ? parts[3] : "");
    }

    public static boolean isEnabled(AccountEntry entry) {
        return entry.attribute(ENABLED).equals("true");
    }

    /** Returns the entry of an application or device, or throws if it is absent. */
    public static AccountEntry existing(AccountEntry entry) {
        if (!entry.exists()) {
            throw new ApiFailure(
                    ErrorShape.NOT_FOUND,
                    (entry.key().startsWith("app/") ? "PlatformApplication" : "Endpoint") + " does not exist");
        }
        return entry;
    }

    public static String arn(TopicArns arns, ApiCall call, String key) {
        return arns.of(new ResourceName(ResourceKind.TOPIC, call.account(), key));
    }

    public String key() {
        return device.isEmpty() ? "app/" + platform + "/" + name : devices() + device;
    }

    /** The prefix of the keys of the application's devices. */
    public String devices() {
        return "endpoint/" + platform + "/" + name + "/";
    }

    /** The prefix of the index from tokens to devices. */
    public String tokens() {
        return "token/" + platform + "/" + name + "/";
    }

    public String tokenKey(String token) {
        return tokens() + Hashing.sha256().hashString(token, StandardCharsets.UTF_8);
    }

    private static PlatformArn parse(
            TopicArns arns, ApiCall call, String text, String parameter, String type, int parts) {
        Arn arn = arns.parse(text, parameter);
        TopicErrors.require(
                arn.resource().split("/", -1).length == parts,
                parameter + " Reason: Wrong number of slashes in relative portion of the ARN.");
        TopicErrors.require(arn.resource().matches(type + "(/[\\w.-]+)+"), parameter);
        if (!arn.account().equals(call.account())) {
            throw new ApiFailure(ErrorShape.ACCESS_DENIED, text + " belongs to another account");
        }
        return ofStored(arn.resource());
    }
}
