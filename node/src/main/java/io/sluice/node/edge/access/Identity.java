package io.sluice.node.edge.access;

import java.util.List;

/**
 * An authenticated user with the permissions granted to that user.
 *
 * @param account account that owns queues named without an account, 12 digits
 * @param name user name within the account, for ARNs and messages
 * @param credential what authenticated the user: the id of an access key or the name of a certificate
 * @param scope the user's own permissions
 * @param trusted true in development mode: neither credentials nor policies are checked
 */
public record Identity(String account, String name, String credential, Scope scope, boolean trusted) {
    /** The identity of every caller in development mode. */
    public static Identity development(String account) {
        return new Identity(account, "development", "", Scope.EVERYTHING, true);
    }

    /** The user's ARN, as used in policies. */
    public String arn() {
        return "arn:aws:iam::" + account + ":user/" + name;
    }

    /** Somebody who follows a link to confirm or end a subscription. Has no permission unless trusted. */
    public static Identity anonymous(boolean trusted) {
        return new Identity("", "anonymous", "", new Scope(List.of(), List.of()), trusted);
    }

    public boolean isAnonymous() {
        return account.isEmpty();
    }
}
