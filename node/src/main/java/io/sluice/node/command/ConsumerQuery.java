package io.sluice.node.command;

import io.sluice.codegen.Proto;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.ResourceKind;
import java.util.Optional;

/** Queries of consumer groups. They go to the catalog, which has the shards. */
@Proto("consumer")
public sealed interface ConsumerQuery extends Query {

    /** Reads a group and the leases of all shards. */
    record Describe(ResourceId stream, String group) implements ConsumerQuery {}

    /** Reads a group with only one member, if it is there, and its leases. */
    record Assignment(ResourceId stream, String group, long member) implements ConsumerQuery {}

    /** Lists the groups of a stream. */
    record ListGroups(ResourceId stream) implements ConsumerQuery {}

    /** Lists the pipes of one stream or queue, or all. A leader of release 0.4.0 always lists all. */
    record ListPipes(Optional<ResourceId> source) implements ConsumerQuery {
        public ListPipes() {
            this(Optional.empty());
        }
    }

    /** Lists a page of the streams that have groups, after an id. Only for a node's own replica. */
    record ListStreams(long after) implements ConsumerQuery {}

    /** Reads one resource of a pipe. An empty id lists all, without settings, tags and policies. */
    record FindResources(ResourceKind kind, String account, String id) implements ConsumerQuery {}

    /** Lists the schemas of an account. */
    record ListSchemas(String account) implements ConsumerQuery {}
}
