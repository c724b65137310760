package io.sluice.node.command;

import io.sluice.codegen.Proto;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.Creator;
import io.sluice.node.model.Format;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.stream.BatchPlan;
import io.sluice.node.model.stream.GroupMember;
import io.sluice.node.model.stream.LeaseState;
import io.sluice.node.model.stream.Pipe;
import io.sluice.node.model.stream.ShardPosition;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Commands of consumer groups. They go to the catalog, which has the shards. */
@Proto("consumer")
public sealed interface ConsumerCommand extends Command {

    /**
     * Creates a group.
     *
     * @param positions other shards begin with their oldest record
     */
    record Create(ResourceId stream, String group, List<ShardPosition> positions) implements ConsumerCommand {
        public Create {
            positions = List.copyOf(positions);
        }

        @Override
        public boolean addsData() {
            return true;
        }
    }

    /** Creates a pipe and its group. */
    record CreatePipe(Pipe pipe, List<ShardPosition> positions) implements ConsumerCommand {
        public CreatePipe {
            positions = List.copyOf(positions);
        }

        /** It reads all pipes. */
        @Override
        public long rowBytesMax() {
            return CLEARING_BYTES;
        }

        @Override
        public boolean addsData() {
            return true;
        }

        @Override
        public int formatMin() {
            return pipe.formatMin();
        }
    }

    /** Changes the target of a pipe, which keeps its kind. */
    record UpdatePipe(Pipe pipe, boolean replacesSecret) implements ConsumerCommand {
        @Override
        public int formatMin() {
            return pipe.formatMin();
        }
    }

    /** Pauses a pipe, or resumes it and forgets its last error. */
    record PausePipe(ResourceId source, String group, boolean paused) implements ConsumerCommand {}

    /**
     * Stores the last error of a pipe; empty after a success.
     *
     * @param endedStep if not 0, it tells instead that a node has ended while it worked at this position
     */
    record ReportPipe(ResourceId source, String group, String error, long endedStep) implements ConsumerCommand {
        public ReportPipe(ResourceId source, String group, String error) {
            this(source, group, error, 0);
        }
    }

    /** Deletes a group without members, or a pipe. */
    record Delete(ResourceId stream, String group) implements ConsumerCommand {}

    /** Adds a member. It replaces a member of the same name and gets its shards. */
    record Join(ResourceId stream, String group, GroupMember member) implements ConsumerCommand {}

    /** Removes a member. Idempotent. */
    record Leave(ResourceId stream, String group, long member) implements ConsumerCommand {}

    /**
     * Moves a checkpoint forward, if the lease still holds.
     *
     * @param after OWNED keeps the shard, FREE releases it, DONE ends it
     */
    record Checkpoint(
            ResourceId stream, String group, long member, long fencingNumber, ShardPosition position, LeaseState after)
            implements ConsumerCommand {}

    /** Moves checkpoints anywhere, and assigns their shards anew. */
    record Reset(ResourceId stream, String group, List<ShardPosition> positions) implements ConsumerCommand {
        public Reset {
            positions = List.copyOf(positions);
        }
    }

    /**
     * Stores the measured load of shards, and rebalances.
     *
     * @param weights one for each shard
     */
    record Weigh(ResourceId stream, String group, List<Integer> shards, List<Integer> weights)
            implements ConsumerCommand {
        public Weigh {
            shards = List.copyOf(shards);
            weights = List.copyOf(weights);
        }
    }

    /** Tells the leader that members are alive. It answers without the log. */
    record Heartbeat(List<Long> members) implements ConsumerCommand {
        public Heartbeat {
            members = List.copyOf(members);
        }
    }

    /**
     * Checkpoints of one consumer group that give up their shards, at least one. The shards are assigned anew only
     * once. Replies with {@link TabletReply.Accepted}, which has the positions of the fenced ones in the list.
     */
    record Release(List<Checkpoint> checkpoints) implements ConsumerCommand {
        public Release {
            checkpoints = List.copyOf(checkpoints);
        }
    }

    /**
     * Resets a whole group of a stream with archived shards. Of the shards without a position, it reads those after the
     * last that has one, and skips the archived ones before.
     */
    record Restart(ResourceId stream, String group, List<ShardPosition> positions) implements ConsumerCommand {
        public Restart {
            positions = List.copyOf(positions);
        }
    }

    /**
     * Creates the resource that a pipe names as its owner, with that pipe.
     *
     * @param ownShards if positive, the source is a reserved stream, which is defined with so many shards
     */
    record CreateResource(
            Pipe pipe, List<ShardPosition> positions, Bytes settings, SortedMap<String, String> tags, int ownShards)
            implements ConsumerCommand {
        public CreateResource {
            positions = List.copyOf(positions);
            tags = new TreeMap<>(tags);
        }

        /** It reads all pipes. */
        @Override
        public long rowBytesMax() {
            return CLEARING_BYTES;
        }

        @Override
        public boolean addsData() {
            return true;
        }

        @Override
        public int formatMin() {
            return pipe.formatMin();
        }
    }

    /** Replaces the settings of a pipe's resource, if they still have this version. */
    record UpdateResource(ResourceId source, String group, long version, Bytes settings, Optional<Creator> creator)
            implements ConsumerCommand {

        @Override
        public int formatMin() {
            return Creator.formatMin(creator);
        }
    }

    /** Fixes the next batch of a shard, if the lease holds, has no plan, and the settings are the current ones. */
    record PlanBatch(ResourceId stream, String group, long member, long fencingNumber, int shard, BatchPlan plan)
            implements ConsumerCommand {

        @Override
        public int formatMin() {
            return Math.max(Format.LOWEST_SERVED, plan.format());
        }
    }

    /** Stores the columns of a schema; none delete it. */
    record PutSchema(String account, String name, String columns) implements ConsumerCommand {}
}
