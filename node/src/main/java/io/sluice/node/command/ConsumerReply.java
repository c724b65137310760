package io.sluice.node.command;

import io.sluice.node.model.ResourceId;
import java.util.List;

/** Replies of consumer groups. */
public sealed interface ConsumerReply extends Reply {
    <R> R accept(Visitor<R> visitor);

    @Override
    default <R> R match(Cases<R> cases) {
        return cases.consumer(this);
    }

    /** Visitor with one method per reply. */
    interface Visitor<R> {

        R described(Described reply);

        R groups(Groups reply);

        R pipes(Pipes reply);

        R versions(Versions reply);

        R streams(Streams reply);
    }

    /**
     * A group and leases.
     *
     * @param leases ordered by shard
     */
    record Described(ConsumerGroup group, List<ShardLease> leases) implements ConsumerReply {
        public Described {
            leases = List.copyOf(leases);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.described(this);
        }
    }

    /** Names of groups, in order. */
    record Groups(List<String> names) implements ConsumerReply {
        public Groups {
            names = List.copyOf(names);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.groups(this);
        }
    }

    /** Pipes, ordered by stream and name. */
    record Pipes(List<Pipe> pipes) implements ConsumerReply {
        public Pipes {
            pipes = List.copyOf(pipes);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.pipes(this);
        }
    }

    /**
     * The answer to a heartbeat.
     *
     * @param versions for each member, that of its group; 0 if the leader does not know the member
     */
    record Versions(List<Long> versions) implements ConsumerReply {
        public Versions {
            versions = List.copyOf(versions);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.versions(this);
        }
    }

    /** Streams that have groups, in order. */
    record Streams(List<ResourceId> streams) implements ConsumerReply {
        public Streams {
            streams = List.copyOf(streams);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.streams(this);
        }
    }
}
