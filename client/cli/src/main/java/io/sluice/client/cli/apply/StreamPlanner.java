package io.sluice.client.cli.apply;

import io.sluice.client.StreamClient;
import io.sluice.client.StreamInfo;
import io.sluice.client.cli.setting.Setting;
import io.sluice.client.cli.stream.StreamSettings;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Plans the section {@code streams}. */
record StreamPlanner(Plan plan, StreamClient streams) {
    private static final int SHARDS_MAX = 1_000;

    void add(YamlValue stream) {
        stream.allowOnly(Stream.concat(Stream.of("shards", "tags", "pipes"), StreamSettings.TABLE.keys().stream())
                .toArray(String[]::new));
        String name = stream.name();
        Map<String, String> tags = plan.tags(stream, "stream");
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
            plan.addTags(stream, "stream", () -> streams.tags(name), missing -> streams.tag(name, missing));
        }
        StreamSettings defaults = StreamSettings.defaults(streams, name);
        StreamSettings current =
                existing.map(info -> new StreamSettings(streams, info)).orElse(defaults);
        StreamSettings.TABLE.rows().forEach(setting -> addChange(stream, setting, current, defaults));
        boolean onDemand = stream.member("onDemand")
                .ifGiven(YamlValue::flag)
                .orElse(current.info().onDemand());
        if (existing.isPresent() && shards != before && !onDemand) {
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

    private <V> void addChange(
            YamlValue stream, Setting<StreamSettings, V> setting, StreamSettings current, StreamSettings defaults) {
        YamlValue given = stream.member(setting.key());
        V before = setting.getter().apply(current);
        if (!given.isGiven()) {
            if (!before.equals(setting.getter().apply(defaults))) {
                plan.warn(stream, "keeps its " + setting.key() + ", which the file does not name");
            }
            return;
        }
        V wanted = given.blame(() -> setting.type().inFile().apply(List.of(given.text())));
        if (!wanted.equals(before)) {
            plan.add(given, "change stream " + stream.name() + ": " + setting.key(), () -> {
                var unused = setting.setter().apply(current, wanted);
            });
        }
    }
}
