package io.sluice.node.model;

import io.sluice.codegen.Proto;
import java.util.OptionalLong;

/**
 * A message that is sent to a queue or a topic by the deletion of another one. The {@code edge} layer has checked it
 * against the target's settings and limits, so the target takes it as it is.
 *
 * @param groupId message group or tenant; empty for none
 * @param deduplicationId empty unless the target is FIFO
 * @param delayMillis absent for the queue's delay
 * @param ttlMillis absent if only the queue's retention applies
 */
public record Output(
        @Proto(inline = true) Target target,
        Bytes payload,
        String groupId,
        String deduplicationId,
        OptionalLong delayMillis,
        OptionalLong ttlMillis,
        @Proto(absent = "" + Limits.PRIORITY_DEFAULT) int priority) {
    /**
     * The queue or topic, where the sender has found it.
     *
     * @param name finds its successor, if it is deleted and created again before the output arrives
     */
    public record Target(ResourceId resource, TabletId tablet, ResourceKind kind, String account, String name) {
        public static Target of(ResourceId resource, TabletId tablet, ResourceName name) {
            return new Target(resource, tablet, name.kind(), name.account(), name.name());
        }

        public ResourceName resourceName() {
            return new ResourceName(kind, account, name);
        }
    }

    /** Copy for the resource that now has the name of its deleted target. */
    public Output to(ResourceId successor) {
        Target other = Target.of(successor, target.tablet(), target.resourceName());
        return new Output(other, payload, groupId, deduplicationId, delayMillis, ttlMillis, priority);
    }
}
