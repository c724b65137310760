package io.sluice.node.model.stream;

import io.sluice.node.model.ResourceId;
import io.sluice.node.model.ResourceKind;

/** The source of a pipe, with a target that such a source can have. The pipe is deleted with its source. */
public sealed interface PipeRoute {
    ResourceId source();

    String sourceName();

    ResourceKind sourceKind();

    PipeTarget target();

    /** Throws {@link ClassCastException} if this source cannot have such a target. */
    PipeRoute withTarget(PipeTarget other);

    /** Takes the records of a stream. */
    record FromStream(ResourceId source, String sourceName, PipeTarget.OfStream target) implements PipeRoute {
        @Override
        public ResourceKind sourceKind() {
            return ResourceKind.STREAM;
        }

        @Override
        public PipeRoute withTarget(PipeTarget other) {
            return new FromStream(source, sourceName, (PipeTarget.OfStream) other);
        }
    }

    /** Takes the messages of a queue. A link that pulls also belongs to its local queue, which it fills. */
    record FromQueue(ResourceId source, String sourceName, PipeTarget.OfQueue target) implements PipeRoute {
        @Override
        public ResourceKind sourceKind() {
            return ResourceKind.QUEUE;
        }

        @Override
        public PipeRoute withTarget(PipeTarget other) {
            return new FromQueue(source, sourceName, (PipeTarget.OfQueue) other);
        }
    }
}
