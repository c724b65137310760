package io.sluice.client.cli.apply;

import io.sluice.client.SluiceException;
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
    static final String POLICY = "policy";

    private static final int SHARDS_MAX = 1_000;

    void add(YamlValue stream) {
        stream.allowOnly(
                Stream.concat(Stream.of("shards", "tags", POLICY, "pipes"), StreamSettings.TABLE.keys().stream())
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
        addPolicy(stream, existing.isPresent());
    }

    /** Comes last, because a policy may deny the other changes. An empty one removes it. */
    private void addPolicy(YamlValue stream, boolean exists) {
        String name = stream.name();
        YamlValue given = stream.member(POLICY);
        if (!given.isGiven()) {
            if (exists && showsPolicy(name)) {
                plan.warn(stream, "keeps its policy, which the file does not name");
            }
            return;
        }
        String wanted = Attributes.policy(plan, given);
        given.require(wanted.isEmpty() || !Grants.statements(wanted).isEmpty(), "must be a policy with a Statement");
        String current = exists ? given.blame(() -> streams.policy(name)) : "";
        if (!JsonText.meaning(wanted).equals(JsonText.meaning(current))) {
            plan.add(
                    given,
                    "change stream " + name + ": " + POLICY,
                    wanted.isEmpty() ? () -> streams.deletePolicy(name) : () -> streams.setPolicy(name, wanted));
        }
    }

    /** A file without a policy needs no permission to read one. */
    private boolean showsPolicy(String name) {
        try {
            return !streams.policy(name).isEmpty();
        } catch (SluiceException.Rejected denied) {
            return false;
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
