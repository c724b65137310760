package io.sluice.client.cli.apply;

import io.sluice.client.ConsumerGroupClient;
import io.sluice.client.StartPosition;
import io.sluice.client.StreamClient;
import io.sluice.client.StreamInfo;
import io.sluice.client.cli.stream.ReadCommand;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Plans the section {@code streams}, with the pipes. */
record StreamPlanner(Plan plan, StreamClient streams) {
    private static final int SHARDS_MAX = 1_000;

    void add(YamlValue stream) {
        stream.allowOnly(Stream.concat(
                        Stream.of("shards", "tags", "pipes"),
                        StreamSetting.ALL.stream().map(StreamSetting::key))
                .toArray(String[]::new));
        String name = stream.name();
        Map<String, String> tags = plan.tags(stream);
        Optional<StreamInfo> existing =
                Optional.of(name).filter(plan.streams()::exists).map(streams::describe);
        int before = existing.map(StreamInfo::shards).orElse(1);
        int shards = stream.member("shards")
                .ifGiven(value -> value.number(1, SHARDS_MAX))
                .orElse(before);
        stream.blame(() -> plan.client().definitions().checkStream(name, shards, tags));
        if (existing.isEmpty()) {
            plan.add(stream, "create stream " + name, () -> streams.createStream(name, shards, tags));
        } else {
            plan.addTags(stream, "stream " + name, () -> streams.tags(name), missing -> streams.tag(name, missing));
        }
        StreamSetting.ALL.forEach(setting -> setting.addChange(plan, stream, existing));
        if (existing.isPresent() && shards != before && !StreamSetting.ON_DEMAND.wanted(stream, existing)) {
            stream.member("shards")
                    .require(
                            shards <= 2 * before && before <= 2 * shards,
                            "the stream has " + before + ", which one change can at most double or halve");
            plan.add(
                    stream,
                    "change stream " + name + ": from " + before + " to " + shards + " shards",
                    () -> streams.reshard(name, shards));
        }
        List<YamlValue> pipes = stream.member("pipes").members();
        List<ConsumerGroupClient.Pipe> running = existing.isEmpty() || pipes.isEmpty()
                ? List.of()
                : plan.client().consumerGroups().pipes(name);
        pipes.forEach(pipe -> addPipe(name, pipe, running));
    }

    private void addPipe(String stream, YamlValue given, List<ConsumerGroupClient.Pipe> running) {
        given.allowOnly("queue", "filter", "from");
        var pipe = new ConsumerGroupClient.Pipe(
                given.name(),
                given.member("queue").text(),
                given.member("filter")
                        .ifGiven(filter -> filter.textOrJson(YamlValue.Scalars.TYPED))
                        .orElse(""));
        plan.queues().requireKnown(given.member("queue"), pipe.queue());
        given.blame(() -> plan.client().definitions().checkPipe(pipe));
        YamlValue from = given.member("from");
        StartPosition start = from.blame(
                () -> ReadCommand.position(from.ifGiven(YamlValue::text).orElse("oldest"), ""));
        running.stream()
                .filter(one -> one.name().equals(pipe.name()))
                .findFirst()
                .ifPresentOrElse(
                        old -> given.require(
                                old.queue().equals(pipe.queue())
                                        && JsonText.meaning(old.filterPolicy())
                                                .equals(JsonText.meaning(pipe.filterPolicy())),
                                "this pipe exists with another queue or filter; delete it first"),
                        () -> plan.add(
                                given,
                                "create pipe " + pipe.name() + " from " + stream + " to " + pipe.queue(),
                                () -> plan.client().consumerGroups().createPipe(stream, pipe, start)));
    }
}
