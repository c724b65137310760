package io.sluice.node.command;

import io.sluice.codegen.Proto;
import io.sluice.node.model.Format;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.ResourceKind;

/** Queries of consumer groups. They go to the catalog, which has the shards. */
@Proto("consumer")
public sealed interface ConsumerQuery extends Query {
    <T, R> R accept(Rules<T, R> rules, T context);


    /** Visitor with one method per query. */
    interface Rules<T, R> {
        R listSchemas(ListSchemas query, T context);

        R findResources(FindResources query, T context);

        R describe(Describe query, T context);

        R assignment(Assignment query, T context);

        R listGroups(ListGroups query, T context);

        R listPipes(ListPipes query, T context);

        R listStreams(ListStreams query, T context);
    }

    /** Reads a group and the leases of all shards. */
    record Describe(ResourceId stream, String group) implements ConsumerQuery {

        @Override
        public <T, R> R accept(Rules<T, R> rules, T context) {
            return rules.describe(this, context);
        }
    }

    /** Reads a group with only one member, if it is there, and its leases. */
    record Assignment(ResourceId stream, String group, long member) implements ConsumerQuery {

        @Override
        public <T, R> R accept(Rules<T, R> rules, T context) {
            return rules.assignment(this, context);
        }
    }

    /** Lists the groups of a stream. */
    record ListGroups(ResourceId stream) implements ConsumerQuery {

        @Override
        public <T, R> R accept(Rules<T, R> rules, T context) {
            return rules.listGroups(this, context);
        }
    }

    /** Lists the pipes of all streams. */
    record ListPipes() implements ConsumerQuery {

        @Override
        public <T, R> R accept(Rules<T, R> rules, T context) {
            return rules.listPipes(this, context);
        }
    }

    /** Lists a page of the streams that have groups, after an id. Only for a node's own replica. */
    record ListStreams(long after) implements ConsumerQuery {
        @Override
        public <T, R> R accept(Rules<T, R> rules, T context) {
            return rules.listStreams(this, context);
        }
    }

    /** Reads one resource of a pipe. An empty id lists all, without settings, tags and policies. */
    record FindResources(ResourceKind kind, String account, String id) implements ConsumerQuery {


        @Override
        public <T, R> R accept(Rules<T, R> rules, T context) {
            return rules.findResources(this, context);
        }
    }

    /** Lists the schemas of an account. */
    record ListSchemas(String account) implements ConsumerQuery {


        @Override
        public <T, R> R accept(Rules<T, R> rules, T context) {
            return rules.listSchemas(this, context);
        }
    }
}
