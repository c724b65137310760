package io.sluice.client.cli.stream;

import io.sluice.api.v1.PipeLink;
import io.sluice.client.cli.setting.Setting;
import io.sluice.client.cli.setting.SettingTable;
import io.sluice.client.cli.setting.SettingType;
import java.util.List;
import java.util.Map;

/** The settings of a pipe between a queue and a remote one. */
public final class LinkSettings {
    public static final SettingTable<PipeLink> TABLE = new SettingTable<>(List.of(
            new Setting<>(
                    "from",
                    "--from",
                    SettingType.text("REMOTE:QUEUE"),
                    "Pull the messages of this remote queue.",
                    PipeLink::getRemoteSource,
                    (link, queue) -> link.toBuilder().setRemoteSource(queue).build()),
            new Setting<>(
                    "to",
                    "--to",
                    SettingType.text("REMOTE:QUEUE"),
                    "Push the messages of a queue to this remote one.",
                    PipeLink::getRemoteTarget,
                    (link, queue) -> link.toBuilder().setRemoteTarget(queue).build()),
            new Setting<>(
                    "keyWindowSeconds",
                    "--key-window",
                    SettingType.seconds("TIME", 1, 604_800),
                    "For how long a pull recognizes a message that comes again (default: 1h).",
                    PipeLink::getKeyWindowSeconds,
                    (link, seconds) ->
                            link.toBuilder().setKeyWindowSeconds(seconds).build())));

    private LinkSettings() {}

    /** Those that differ from their defaults. */
    public static Map<String, Object> of(PipeLink link) {
        return TABLE.differences(link, PipeLink.getDefaultInstance());
    }
}
