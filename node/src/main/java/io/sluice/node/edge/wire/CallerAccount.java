package io.sluice.node.edge.wire;

import io.sluice.node.edge.wire.shape.Structure;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * In development mode, the account that a script for LocalStack chooses by an access key id of twelve digits. In the
 * ARNs and URLs of its requests it stands for the cluster's account, which is the only one.
 */
record CallerAccount(String chosen, String home) {
    private static final Pattern KEY_ID = Pattern.compile("Credential=(\\d{12})(?:/|%2F)");

    /** Empty unless the request chooses another account. */
    static Optional<CallerAccount> of(WireRequest request, String home) {
        Matcher keyId = KEY_ID.matcher(request.header("authorization").orElse(request.query()));
        return keyId.find() && !keyId.group(1).equals(home)
                ? Optional.of(new CallerAccount(keyId.group(1), home))
                : Optional.empty();
    }

    void translate(Structure request) {
        NamedTexts.replace(request, this::translate);
    }

    private String translate(String name, String text) {
        if (name.equals("QueueUrl")) {
            return ("/" + text).replace("/" + chosen + "/", "/" + home + "/").substring(1);
        }
        if (name.equals("QueueOwnerAWSAccountId") && text.equals(chosen)) {
            return home;
        }
        return CallerRegions.holdsArns(name, text) || (name.equals("Endpoint") && text.startsWith("arn:"))
                ? text.replace(":" + chosen + ":", ":" + home + ":")
                : text;
    }
}
