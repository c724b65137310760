package io.sluice.node.edge.stream.group;

import io.micrometer.core.instrument.MeterRegistry;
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
        MeterRegistry meters) {}
