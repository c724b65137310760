package io.sluice.node.worker;

import io.micrometer.core.instrument.MeterRegistry;
import io.sluice.node.api.secret.SecretSeal;
import io.sluice.node.cluster.memory.OutboundBudget;
import io.sluice.node.edge.creator.WorkPermissions;
import io.sluice.node.edge.queue.consume.ConsumeServices;
import io.sluice.node.edge.stream.group.GroupServices;
import io.sluice.node.edge.stream.group.GroupSessions;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.stream.Pipe;
import io.sluice.node.worker.firehose.DeliveryServices;
import io.sluice.node.worker.link.Remotes;
import io.sluice.node.worker.outbound.HttpCalls;
import io.sluice.node.worker.outbound.HttpClient;
import io.sluice.node.worker.pipe.RunningSteps;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * What all pipes of a node share.
 *
 * @param clockNanos monotonic
 * @param permissions empty in development mode
 */
public record PipeServices(
        GroupServices groups,
        GroupSessions sessions,
        ConsumeServices queues,
        DeliveryServices deliveries,
        Remotes remotes,
        HttpClient http,
        SecretSeal seal,
        OutboundBudget outbound,
        RunningSteps steps,
        MeterRegistry meters,
        NodeId node,
        LongSupplier clockNanos,
        Optional<WorkPermissions> permissions) {
    HttpCalls newCalls(Pipe pipe) {
        return new HttpCalls(http, outbound.newShare(), groups.parts().memory(), pipe.account());
    }
}
