package io.sluice.node.api.resource;

import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.ResourceName;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Pattern;

/** An Amazon Resource Name: {@code arn:partition:service:region:account:resource}. The resource may contain colons. */
public record Arn(String service, String region, String account, String resource) {
    public static final int PARTS = 6;

    /** Finds the region in each ARN of one of our services. */
    public static final Pattern REGION =
            Pattern.compile("(?<=arn:aws:(?:sqs|sns|kinesis|firehose|dynamodb):)([a-z0-9-]{1,32})(?=:)");

    private static final int CHARS_MAX = 512;
    private static final Pattern ACCOUNT = Pattern.compile("[0-9]{12}");

    /** Empty unless the text has all parts of an ARN. */
    public static Optional<Arn> parse(String text) {
        if (text.length() > CHARS_MAX) {
            return Optional.empty();
        }
        String[] parts = text.split(":", PARTS);
        return parts.length == PARTS
                        && parts[0].equals("arn")
                        && !Arrays.asList(parts).contains("")
                ? Optional.of(new Arn(parts[2], parts[3], parts[4], parts[5]))
                : Optional.empty();
    }

    public static String of(String region, ResourceName name) {
        return "arn:aws:" + name.kind().service() + ":" + region + ":" + name.account() + ":"
                + name.kind().arnPrefix() + name.name();
    }

    /** Whether it has the service of a kind and a valid account. */
    public boolean isOf(ResourceKind kind) {
        return service.equals(kind.service()) && ACCOUNT.matcher(account).matches();
    }
}
