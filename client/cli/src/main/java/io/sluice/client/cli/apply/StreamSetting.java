package io.sluice.client.cli.apply;

import io.sluice.client.StreamClient;
import io.sluice.client.StreamInfo;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** A setting of a stream in a resource file: how it is read, shown and changed. */
record StreamSetting<T>(
        String key, T initial, Function<YamlValue, T> read, Function<StreamInfo, T> current, Setter<T> setter) {
    private static final String UNLIMITED = "unlimited";

    static final StreamSetting<Boolean> ON_DEMAND =
            new StreamSetting<>("onDemand", false, YamlValue::flag, StreamInfo::onDemand, StreamClient::setOnDemand);

    static final List<StreamSetting<?>> ALL = List.of(
            ON_DEMAND,
            new StreamSetting<>(
                    "retentionHours", "24", StreamSetting::readHours, StreamSetting::hours, StreamSetting::setHours),
            new StreamSetting<>(
                    "recordKibMax",
                    1024,
                    value -> value.number(1024, 10_240),
                    StreamInfo::recordKibMax,
                    StreamClient::setRecordKibMax),
            new StreamSetting<>(
                    "localRetentionSeconds",
                    0,
                    value -> value.number(0, 31_536_000),
                    stream -> (int) stream.localRetention().toSeconds(),
                    (streams, stream, seconds) -> streams.setLocalRetention(stream, Duration.ofSeconds(seconds))),
            new StreamSetting<>(
                    "rateLimits", false, YamlValue::flag, StreamInfo::rateLimits, StreamClient::setRateLimits),
            new StreamSetting<>(
                    "permanentIterators",
                    false,
                    YamlValue::flag,
                    StreamInfo::permanentIterators,
                    StreamClient::setPermanentIterators));

    interface Setter<T> {
        void set(StreamClient streams, String stream, T value);
    }

    /** The value that the stream will have. */
    T wanted(YamlValue stream, Optional<StreamInfo> existing) {
        return stream.member(key).ifGiven(read).or(() -> existing.map(current)).orElse(initial);
    }

    void addChange(Plan plan, YamlValue stream, Optional<StreamInfo> existing) {
        T value = wanted(stream, existing);
        if (!stream.member(key).isGiven() && !value.equals(initial)) {
            plan.warn(stream, "keeps its " + key + ", which the file does not name");
        }
        if (!value.equals(existing.map(current).orElse(initial))) {
            plan.add(
                    stream.member(key),
                    "change stream " + stream.name() + ": " + key,
                    () -> setter.set(plan.client().streams(), stream.name(), value));
        }
    }

    private static String readHours(YamlValue value) {
        return value.text().equals(UNLIMITED) ? UNLIMITED : Integer.toString(value.number(24, 8760));
    }

    private static String hours(StreamInfo stream) {
        return stream.retention().equals(StreamInfo.UNLIMITED)
                ? UNLIMITED
                : Long.toString(stream.retention().toHours());
    }

    private static void setHours(StreamClient streams, String stream, String hours) {
        streams.setRetention(
                stream, hours.equals(UNLIMITED) ? StreamInfo.UNLIMITED : Duration.ofHours(Long.parseLong(hours)));
    }
}
