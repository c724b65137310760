package io.sluice.node.edge.stream.group;

import io.micrometer.core.instrument.MeterRegistry;
import io.sluice.node.edge.access.Action;
import io.sluice.node.edge.call.Access;
import io.sluice.node.edge.call.ApiCall;
import io.sluice.node.edge.pipe.QueueSources;
import io.sluice.node.edge.pipe.handler.HandlerCalls;
import java.net.URI;
import java.util.function.Predicate;

/**
 * What pipes need beside consumer groups.
 *
 * @param allowedUrl false if the URL itself shows that it may not be called
 * @param clusterAccount the account whose keys may administer without naming the action
 */
public record PipeServices(
        QueueSources queues,
        HandlerCalls calls,
        Predicate<URI> allowedUrl,
        String clusterAccount,
        MeterRegistry meters,
        ResourceSinks sinks) {
    private static final Action CREATE_HANDLER = Action.ofAdministration("CreateHandler");

    /** Unlike a web hook, a handler never confirms that it wants to be called. */
    public void requireHandlerPermission(ApiCall call) {
        var unused =
                Access.ofCluster(call.caller(), CREATE_HANDLER, clusterAccount).orThrow();
    }
}
