package io.sluice.node.machine.stream;

import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.command.StreamCommand;
import io.sluice.node.command.StreamReply;
import io.sluice.node.machine.ApplyContext;
import io.sluice.node.machine.part.NamedValues;
import io.sluice.node.model.Limits;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.stream.RegisteredConsumer;
import io.sluice.node.model.stream.StreamSetting;
import io.sluice.node.state.Keys;
import io.sluice.node.state.Tx;
import io.sluice.node.state.View;
import io.sluice.node.state.stream.StreamTables;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;

/** Changes the registered consumers of streams in the catalog. */
final class ConsumerRules {
    private ConsumerRules() {}

    static List<RegisteredConsumer> all(View view, ResourceId stream) {
        List<RegisteredConsumer> consumers = new ArrayList<>();
        view.scan(
                StreamTables.CONSUMERS,
                new Keys.TextIn(stream, ""),
                new Keys.TextIn(new ResourceId(stream.value() + 1), ""),
                (key, consumer) -> consumers.add(consumer));
        return consumers;
    }

    /** A queue takes the place of a consumer. */
    static boolean isFull(View view, ResourceId stream) {
        return all(view, stream).size() + StreamTables.readers(view, stream, ResourceKind.STREAM_QUEUE)
                >= Limits.CONSUMERS_MAX;
    }

    static Reply register(StreamCommand.Register command, ApplyContext context) {
        Tx tx = context.tx();
        return DefinitionRules.with(tx, command.stream(), definition -> {
            Keys.TextIn key = new Keys.TextIn(command.stream(), command.consumer());
            if (tx.get(StreamTables.CONSUMERS, key).isPresent()) {
                return new Reply.Rejected(RejectionCode.RESOURCE_EXISTS);
            }
            if (isFull(tx, command.stream())) {
                return new Reply.Rejected(RejectionCode.TOO_MANY);
            }
            RegisteredConsumer consumer =
                    new RegisteredConsumer(command.consumer(), context.nowMillis(), "", command.tags());
            tx.put(StreamTables.CONSUMERS, key, consumer);
            return new StreamReply.Consumers(List.of(consumer));
        });
    }

    static Reply deregister(StreamCommand.Deregister command, Tx tx) {
        return with(tx, command.stream(), command.consumer(), (key, consumer) -> {
            tx.delete(StreamTables.CONSUMERS, key);
            return Reply.Done.DONE;
        });
    }

    static Reply changeTags(StreamCommand.ChangeTags command, Tx tx) {
        return with(tx, command.stream(), command.consumer(), (key, consumer) -> {
            var tags = NamedValues.changeTags(consumer.tags(), command.added(), command.removed());
            tags.ifPresent(changed -> tx.put(StreamTables.CONSUMERS, key, consumer.withTags(changed)));
            return tags.isPresent() ? Reply.Done.DONE : new Reply.Rejected(RejectionCode.TOO_MANY_TAGS);
        });
    }

    static Reply setPolicy(StreamCommand.Configure command, Tx tx) {
        String name = StreamSetting.POLICY.name();
        return with(tx, command.stream(), command.consumer(), (key, consumer) -> {
            tx.put(
                    StreamTables.CONSUMERS,
                    key,
                    consumer.withPolicy(command.settings().getOrDefault(name, "")));
            SortedMap<String, String> before = new TreeMap<>();
            before.put(name, consumer.policy());
            return new StreamReply.Configured(before);
        });
    }

    static void drop(Tx tx, ResourceId stream) {
        all(tx, stream)
                .forEach(consumer -> tx.delete(StreamTables.CONSUMERS, new Keys.TextIn(stream, consumer.name())));
    }

    private static Reply with(
            View view, ResourceId stream, String name, BiFunction<Keys.TextIn, RegisteredConsumer, Reply> rule) {
        Keys.TextIn key = new Keys.TextIn(stream, name);
        return view.get(StreamTables.CONSUMERS, key)
                .map(consumer -> rule.apply(key, consumer))
                .orElse(new Reply.Rejected(RejectionCode.CONSUMER_MISSING, name));
    }
}
