package io.sluice.client.cli.stream;

import io.sluice.client.HttpHandler;
import io.sluice.client.cli.setting.Setting;
import io.sluice.client.cli.setting.SettingTable;
import io.sluice.client.cli.setting.SettingType;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** The settings of a pipe's handler. An empty text or 0 stands for the cluster's default. */
public final class HandlerSettings {
    public static final SettingTable<HttpHandler> TABLE = new SettingTable<>(List.of(
            new Setting<>(
                    "url",
                    "--url",
                    SettingType.textsOrFiles("URL"),
                    "Post to this URL, or that in @FILE; repeatable.",
                    HttpHandler::urls,
                    HttpHandler::withUrls),
            new Setting<>(
                    "format",
                    "--format",
                    SettingType.text("FORMAT"),
                    "plain (default for a queue), lambda (for a stream) or lambda-sns.",
                    HttpHandler::format,
                    HttpHandler::withFormat),
            new Setting<>(
                    "contentType",
                    "--content-type",
                    SettingType.text("TYPE"),
                    "Of plain requests (default: application/json).",
                    HttpHandler::contentType,
                    HttpHandler::withContentType),
            new Setting<>(
                    "batchSize",
                    "--batch-size",
                    SettingType.number(1, 1_000),
                    "Of lambda events (default: 10 of a queue, 100 of a stream).",
                    HttpHandler::batchSize,
                    HttpHandler::withBatchSize),
            new Setting<>(
                    "windowSeconds",
                    "--window",
                    SettingType.seconds("SECONDS", 0, 300),
                    "How long a batch may wait to fill (default: 0).",
                    handler -> (int) handler.window().toSeconds(),
                    (handler, seconds) -> handler.withWindow(Duration.ofSeconds(seconds))),
            new Setting<>(
                    "concurrency",
                    "--concurrency",
                    SettingType.number(1, 1_000),
                    "Calls at a time for each URL, in the whole cluster (default: 1).",
                    HttpHandler::concurrency,
                    HttpHandler::withConcurrency),
            new Setting<>(
                    "timeoutSeconds",
                    "--handler-timeout",
                    SettingType.seconds("SECONDS", 1, 1_800),
                    "How long a call may take (default: 30).",
                    handler -> (int) handler.timeout().toSeconds(),
                    (handler, seconds) -> handler.withTimeout(Duration.ofSeconds(seconds))),
            new Setting<>(
                    "maxAttempts",
                    "--max-attempts",
                    SettingType.number(1, 10_000),
                    "For a stream's record (default: until it expires).",
                    HttpHandler::maxAttempts,
                    HttpHandler::withMaxAttempts),
            new Setting<>(
                    "deadLetterQueue",
                    "--dead-letter-queue",
                    SettingType.text("QUEUE"),
                    "Gets a stream's records after their last attempt.",
                    HttpHandler::deadLetterQueue,
                    HttpHandler::withDeadLetterQueue)));

    private HandlerSettings() {}

    /** Those that differ from their defaults. */
    public static Map<String, Object> of(HttpHandler handler) {
        return TABLE.differences(handler, HttpHandler.at());
    }
}
