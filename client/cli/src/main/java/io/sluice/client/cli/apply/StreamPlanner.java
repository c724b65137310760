package io.sluice.client.cli.apply;

import io.sluice.client.StreamClient;
import io.sluice.client.StreamInfo;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Plans the section {@code streams}. */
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
    }
}
