package io.sluice.node.api.access;

import java.util.List;

/**
 * An authenticated user or role, with its permissions.
 *
 * @param account account that owns queues named without an account, 12 digits
 * @param name name of the user or role within the account, for ARNs and messages
 * @param credential the id of an access key, the name of a certificate, or the subject of a token
 * @param scope the user's own permissions
 * @param trusted true in development mode: neither credentials nor policies are checked
 * @param session name of the session of a role; empty for a user
 */
public record Identity(String account, String name, String credential, Scope scope, boolean trusted, String session) {
    /** A user. */
    public Identity(String account, String name, String credential, Scope scope, boolean trusted) {
        this(account, name, credential, scope, trusted, "");
    }

    /** The identity of every caller in development mode. */
    public static Identity development(String account) {
        return new Identity(account, "development", "", Scope.EVERYTHING, true);
    }

    public boolean isRole() {
        return !session.isEmpty();
    }

    /** The ARN of the user or role, as used in policies. */
    public String arn() {
        return "arn:aws:iam::" + account + (isRole() ? ":role/" : ":user/") + name;
    }

    /** The ARN of a role's session, which policies can name too; that of a user. */
    public String sessionArn() {
        return isRole() ? "arn:aws:sts::" + account + ":assumed-role/" + name + "/" + session : arn();
    }

    /** As {@code aws:userid}. */
    public String userId() {
        return isRole() ? name + ":" + session : credential;
    }

    /** Somebody who logs in, or follows a link to confirm or end a subscription. Has no permission unless trusted. */
    public static Identity anonymous(boolean trusted) {
        return new Identity("", "anonymous", "", new Scope(List.of(), List.of()), trusted);
    }

    public boolean isAnonymous() {
        return account.isEmpty();
    }
}
