package io.sluice.node.edge.stream.group;

import io.sluice.node.api.access.Action;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.secret.SecretSeal;
import io.sluice.node.api.stream.LinkRules;
import io.sluice.node.edge.call.Access;
import java.net.URI;
import java.util.function.Predicate;

/**
 * Who may have the cluster call a URL or a remote queue, and which.
 *
 * @param allowedUrl false if the URL itself shows that it may not be called
 * @param clusterAccount the account whose keys may administer without naming the action
 * @param seal protects signing keys and the secrets in URLs
 */
public record HandlerAccess(Predicate<URI> allowedUrl, LinkRules links, String clusterAccount, SecretSeal seal) {
    private static final Action CREATE_HANDLER = Action.ofAdministration("CreateHandler");

    public boolean hasHandlerPermission(ApiCall call) {
        return Access.ofCluster(call.caller(), CREATE_HANDLER, clusterAccount).match(good -> true, bad -> false);
    }

    /** Unlike a web hook, a handler never confirms that it wants to be called. */
    public void requireHandlerPermission(ApiCall call) {
        var unused =
                Access.ofCluster(call.caller(), CREATE_HANDLER, clusterAccount).orThrow();
    }
}
