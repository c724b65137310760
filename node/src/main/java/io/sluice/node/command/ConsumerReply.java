package io.sluice.node.command;

import io.sluice.codegen.Proto;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.stream.ConsumerGroup;
import io.sluice.node.model.stream.OwnedPipe;
import io.sluice.node.model.stream.Pipe;
import io.sluice.node.model.stream.ShardLease;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Replies of consumer groups. */
@Proto("consumer")
public sealed interface ConsumerReply extends Reply {

    /**
     * A group and leases.
     *
     * @param leases ordered by shard
     */
    record Described(ConsumerGroup group, List<ShardLease> leases) implements ConsumerReply {
        public Described {
            leases = List.copyOf(leases);
        }
    }

    /** Names of groups, in order. */
    record Groups(List<String> names) implements ConsumerReply {
        public Groups {
            names = List.copyOf(names);
        }
    }

    /** Pipes, ordered by stream and name. */
    record Pipes(List<Pipe> pipes) implements ConsumerReply {
        public Pipes {
            pipes = List.copyOf(pipes);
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
    }

    /** Streams that have groups, in order. */
    record Streams(List<ResourceId> streams) implements ConsumerReply {
        public Streams {
            streams = List.copyOf(streams);
        }
    }

    /** Resources with their pipes, ordered by id. */
    record Resources(List<OwnedPipe> found) implements ConsumerReply {
        public Resources {
            found = List.copyOf(found);
        }
    }

    /** The columns of schemas, by name. */
    record Schemas(SortedMap<String, String> schemas) implements ConsumerReply {
        public Schemas {
            schemas = new TreeMap<>(schemas);
        }
    }
}
