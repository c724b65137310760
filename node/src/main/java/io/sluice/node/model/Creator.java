package io.sluice.node.model;

import java.util.Optional;

/**
 * On whose behalf work runs that outlasts the call which set it up: what policies can ask about that call. It names no
 * permissions, because the work belongs to the account and outlives the key or role.
 *
 * @param name of the user or role
 * @param session name of a role's session; empty for a user
 * @param credential id of a user's key, or name of its certificate; empty for a role
 * @param address the IP address of the call; empty if it had none
 * @param operation the action of the call, without its service
 */
public record Creator(
        String account, String name, String session, String credential, String address, String operation) {
    /** The ARN of the user or role, as listings show it. */
    public String arn() {
        return "arn:aws:iam::" + account + (session.isEmpty() ? ":user/" : ":role/") + name;
    }

    /** The format that a command with this field needs. */
    public static int formatMin(Optional<Creator> creator) {
        return creator.isPresent() ? Format.CREATORS : Format.LOWEST_SERVED;
    }
}
