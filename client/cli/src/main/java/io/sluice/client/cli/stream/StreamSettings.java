package io.sluice.client.cli.stream;

import io.sluice.client.StreamClient;
import io.sluice.client.StreamInfo;
import io.sluice.client.cli.setting.Setting;
import io.sluice.client.cli.setting.SettingTable;
import io.sluice.client.cli.setting.SettingType;
import io.sluice.client.cli.support.Spans;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;

/** A stream and its settings. Each setter changes the stream in the cluster. */
public record StreamSettings(StreamClient streams, StreamInfo info) {
    private static final String UNLIMITED = "unlimited";

    public static final SettingTable<StreamSettings> TABLE = new SettingTable<>(List.of(
            row(
                    "onDemand",
                    "on-demand",
                    SettingType.FLAG,
                    "whether shards split and merge by themselves.",
                    StreamInfo::onDemand,
                    StreamClient::setOnDemand),
            row(
                    "retentionHours",
                    "retention",
                    SettingType.of("TIME", StreamSettings::hoursOfSpan, StreamSettings::hoursInFile),
                    "24h to 365d, or unlimited. Older records are gone at once.",
                    stream -> hours(stream.retention()),
                    StreamSettings::setHours),
            row(
                    "recordKibMax",
                    "record-kib-max",
                    SettingType.number(1024, 10_240),
                    "1024 to 10240.",
                    StreamInfo::recordKibMax,
                    StreamClient::setRecordKibMax),
            row(
                    "localRetentionSeconds",
                    "local-retention",
                    SettingType.of(
                            "TIME",
                            text -> text.equals("off") ? 0 : Spans.parse(text).toSeconds(),
                            text -> (long) SettingType.number(text, 0, 31_536_000)),
                    "1s to 365d, or off. Older records move to the tier.",
                    stream -> stream.localRetention().toSeconds(),
                    (streams, stream, seconds) -> streams.setLocalRetention(stream, Duration.ofSeconds(seconds))),
            row(
                    "rateLimits",
                    "rate-limits",
                    SettingType.FLAG,
                    "whether shards have the limits of Kinesis.",
                    StreamInfo::rateLimits,
                    StreamClient::setRateLimits),
            row(
                    "permanentIterators",
                    "permanent-iterators",
                    SettingType.FLAG,
                    "whether iterators never expire.",
                    StreamInfo::permanentIterators,
                    StreamClient::setPermanentIterators)));

    private interface Setter<V> {
        void set(StreamClient streams, String stream, V value);
    }

    /** With the settings of a new stream. */
    public static StreamSettings defaults(StreamClient streams, String name) {
        return new StreamSettings(
                streams,
                new StreamInfo(
                        name,
                        "",
                        "",
                        1,
                        Duration.ofHours(24),
                        Instant.EPOCH,
                        false,
                        1024,
                        false,
                        false,
                        Duration.ZERO));
    }

    private static <V> Setting<StreamSettings, V> row(
            String key,
            String option,
            SettingType<V> type,
            String help,
            Function<StreamInfo, V> getter,
            Setter<V> setter) {
        return Setting.mutating(
                key,
                option,
                type,
                help,
                stream -> getter.apply(stream.info),
                (stream, value) -> setter.set(stream.streams, stream.info.name(), value));
    }

    /** A number, or the word for no limit. */
    private static Object hours(Duration retention) {
        return retention.equals(StreamInfo.UNLIMITED) ? UNLIMITED : (Object) retention.toHours();
    }

    private static Object hoursInFile(String text) {
        return text.equals(UNLIMITED) ? UNLIMITED : (Object) (long) SettingType.number(text, 24, 8760);
    }

    private static Object hoursOfSpan(String text) {
        Duration retention = text.equals(UNLIMITED) ? StreamInfo.UNLIMITED : Spans.parse(text);
        if (retention.toSeconds() % Duration.ofHours(1).toSeconds() != 0) {
            throw new IllegalArgumentException("a retention period is 24 to 8760 whole hours");
        }
        return hours(retention);
    }

    private static void setHours(StreamClient streams, String stream, Object hours) {
        streams.setRetention(stream, hours instanceof Long count ? Duration.ofHours(count) : StreamInfo.UNLIMITED);
    }
}
