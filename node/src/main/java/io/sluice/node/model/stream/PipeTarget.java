package io.sluice.node.model.stream;

import io.sluice.node.model.Format;

/** The other end of a pipe. Each kind says by its interfaces which sources can have it. */
public sealed interface PipeTarget {
    /** What a stream's pipe can deliver to. */
    sealed interface OfStream extends PipeTarget permits Queue, Handler, PipeOwner {}

    /** What a queue's pipe can have as its other end. */
    sealed interface OfQueue extends PipeTarget permits Handler, PipeLink {}

    /** Whether its pipe calls something outside, such as a handler or a bucket. A restore pauses those. */
    boolean leavesCluster();

    /** Whether an update may put it in the place of another. */
    default boolean hasKindOf(PipeTarget other) {
        return getClass().equals(other.getClass());
    }

    /** The format that a command with it needs. */
    default int formatMin() {
        return Format.LOWEST_SERVED;
    }

    /** Empty for all records or messages. */
    default String filterPolicy() {
        return "";
    }

    /** For an update that keeps the secret. */
    default PipeTarget withSecretOf(PipeTarget before) {
        return this;
    }

    /** A queue of the pipe's account. */
    record Queue(String name, String filterPolicy) implements OfStream {
        @Override
        public boolean leavesCluster() {
            return false;
        }
    }

    /**
     * HTTP endpoints.
     *
     * @param secret signs the calls; in base64, and perhaps sealed
     */
    record Handler(PipeHandler settings, String secret, String filterPolicy) implements OfStream, OfQueue {
        @Override
        public boolean leavesCluster() {
            return true;
        }

        @Override
        public PipeTarget withSecretOf(PipeTarget before) {
            return before instanceof Handler kept ? new Handler(settings, kept.secret, filterPolicy) : this;
        }
    }
}
