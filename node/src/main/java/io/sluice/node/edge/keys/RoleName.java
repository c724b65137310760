package io.sluice.node.edge.keys;

import io.sluice.node.model.catalog.AccessKey;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A role within an account. */
record RoleName(String account, String name) {
    private static final Pattern ARN = Pattern.compile("arn:aws:iam::([0-9]{12}):role/([\\w+=,.@-]{1,64})");

    static Optional<RoleName> ofArn(String arn) {
        Matcher parts = ARN.matcher(arn);
        return parts.matches() ? Optional.of(new RoleName(parts.group(1), parts.group(2))) : Optional.empty();
    }

    String id() {
        return AccessKey.roleId(account, name);
    }

    String arn() {
        return "arn:aws:iam::" + account + ":role/" + name;
    }
}
