package io.sluice.node.machine.stream;

import io.sluice.node.command.ConsumerQuery;
import io.sluice.node.command.ConsumerReply;
import io.sluice.node.command.Reply;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.stream.ConsumerGroup;
import io.sluice.node.model.stream.OwnedPipe;
import io.sluice.node.model.stream.Pipe;
import io.sluice.node.model.stream.PipeResource;
import io.sluice.node.state.Keys;
import io.sluice.node.state.View;
import io.sluice.node.state.stream.StreamTables;
import java.util.ArrayList;
import java.util.List;

/** The queries of consumer groups and pipes. */
final class GroupQueries {
    private static final int STREAMS_PAGE_MAX = 100;

    static final Keys.TextIn FIRST = new Keys.TextIn(Keys.OfResource.FIRST.resource(), "");
    static final Keys.TextIn END = new Keys.TextIn(Keys.OfResource.END.resource(), "");

    static List<Pipe> pipes(View view) {
        List<Pipe> pipes = new ArrayList<>();
        view.scan(StreamTables.PIPES, FIRST, END, (key, pipe) -> pipes.add(pipe));
        return pipes;
    }

    static List<Pipe> pipesOf(View view, ResourceId source) {
        List<Pipe> pipes = new ArrayList<>();
        view.scan(
                StreamTables.PIPES,
                new Keys.TextIn(source, ""),
                new Keys.TextIn(new ResourceId(source.value() + 1), ""),
                (key, pipe) -> pipes.add(pipe));
        return pipes;
    }

    Reply answer(ConsumerQuery query, View view) {
        return switch (query) {
            case ConsumerQuery.ListSchemas list -> new ConsumerReply.Schemas(SchemaRules.all(view, list.account()));
            case ConsumerQuery.FindResources find -> findResources(find, view);
            case ConsumerQuery.Describe describe -> describe(describe, view);
            case ConsumerQuery.Assignment assignment -> assignment(assignment, view);
            case ConsumerQuery.ListGroups list -> listGroups(list, view);
            case ConsumerQuery.ListPipes list ->
                new ConsumerReply.Pipes(
                        list.source().map(source -> pipesOf(view, source)).orElseGet(() -> pipes(view)));
            case ConsumerQuery.ListStreams list -> listStreams(list, view);
        };
    }

    private Reply describe(ConsumerQuery.Describe query, View view) {
        return GroupLeases.withGroup(
                view,
                query.stream(),
                query.group(),
                group -> new ConsumerReply.Described(group, new GroupLeases(view, query.stream(), group).ordered()));
    }

    private Reply assignment(ConsumerQuery.Assignment query, View view) {
        return GroupLeases.withGroup(
                view,
                query.stream(),
                query.group(),
                group -> new ConsumerReply.Described(
                        new ConsumerGroup(
                                group.name(),
                                group.id(),
                                group.version(),
                                group.member(query.member()).stream().toList()),
                        StoredGroups.leases(view, query.stream(), group).stream()
                                .filter(lease -> lease.owner() == query.member())
                                .toList()));
    }

    private Reply listGroups(ConsumerQuery.ListGroups query, View view) {
        return new ConsumerReply.Groups(StoredGroups.of(view, query.stream()).stream()
                .map(ConsumerGroup::name)
                .toList());
    }

    private Reply listStreams(ConsumerQuery.ListStreams query, View view) {
        List<ResourceId> streams = new ArrayList<>();
        // One seek for each stream, because it can have thousands of groups.
        for (int sought = 0; sought == streams.size() && sought < STREAMS_PAGE_MAX; sought++) {
            long after = sought == 0 ? query.after() : streams.get(sought - 1).value();
            Keys.TextIn from = new Keys.TextIn(new ResourceId(after + 1), "");
            view.scan(StreamTables.GROUPS, from, END, (key, group) -> !streams.add(key.resource()));
        }
        return new ConsumerReply.Streams(streams);
    }

    private Reply findResources(ConsumerQuery.FindResources query, View view) {
        Keys.Text key = StreamTables.resourceKey(new ResourceName(query.kind(), query.account(), query.id()));
        List<PipeResource> found = new ArrayList<>();
        if (query.id().isEmpty()) {
            view.scan(
                    StreamTables.PIPE_RESOURCES,
                    key,
                    new Keys.Text(key.value() + "~"),
                    (any, row) -> found.add(row.summary()));
        } else {
            view.get(StreamTables.PIPE_RESOURCES, key).ifPresent(found::add);
        }
        return new ConsumerReply.Resources(found.stream()
                .map(row -> new OwnedPipe(
                        view.get(StreamTables.PIPES, new Keys.TextIn(row.source(), row.group()))
                                .orElseThrow(),
                        row))
                .toList());
    }
}
