package io.sluice.client.cli.firehose;

import io.sluice.client.cli.support.BodyText;
import io.sluice.client.cli.support.Seconds;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that set a destination. */
final class DestinationOptions {
    @Option(
            names = "--bucket",
            paramLabel = "BUCKET",
            description = "One that the operator has configured; on this machine, any name.")
    private @Nullable String bucket;

    @Option(
            names = "--prefix",
            paramLabel = "PREFIX",
            description = "Of the keys, with the expressions of Firehose (default: NAME/).")
    private @Nullable String prefix;

    @Option(
            names = "--error-prefix",
            paramLabel = "PREFIX",
            description = "For records that cannot be processed (default: NAME-errors/).")
    private @Nullable String errorPrefix;

    @Option(names = "--extension", paramLabel = ".EXT", description = "Of the files.")
    private @Nullable String extension;

    @Option(names = "--time-zone", paramLabel = "ZONE", description = "Of the times in keys (default: UTC).")
    private @Nullable String timeZone;

    @Option(names = "--gzip", negatable = true, description = "Compress each file or request.")
    private @Nullable Boolean gzip;

    @Option(names = "--size-mib", paramLabel = "N", description = "A batch ends at this size (default: 5).")
    private @Nullable Integer sizeMib;

    @Option(
            names = "--interval",
            paramLabel = "TIME",
            converter = Seconds.class,
            description = "Or at this age, up to 15m (default: 60s).")
    private @Nullable Integer intervalSeconds;

    @Option(names = "--newlines", negatable = true, description = "End each record with a newline (default: true).")
    private @Nullable Boolean newlines;

    @Option(names = "--split-json", negatable = true, description = "A record may hold several JSON objects.")
    private @Nullable Boolean splitJson;

    @Option(
            names = "--partition-by",
            paramLabel = "JQ",
            description = "The prefix's partition keys, such as '{page: .page}'.")
    private @Nullable String partitionBy;

    @Option(
            names = "--schema",
            paramLabel = "DATABASE.TABLE",
            description = "Write Parquet with the columns of this schema.")
    private @Nullable String schema;

    @Option(
            names = "--columns",
            paramLabel = "COLUMNS",
            description = "Write Parquet with these, such as 'id bigint, page string', or @FILE.")
    private @Nullable String columns;

    @Option(
            names = "--url",
            paramLabel = "URL",
            description = "Post the batches there; the bucket gets those that fail.")
    private @Nullable String url;

    @Option(names = "--access-key", paramLabel = "KEY", description = "Sent to the URL: a text or @FILE.")
    private @Nullable String accessKey;

    @Option(
            names = "--retry",
            paramLabel = "TIME",
            converter = Seconds.class,
            description = "How long the URL is tried (default: 300s).")
    private @Nullable Integer retrySeconds;

    /** By the keys of {@link DestinationSettings}. */
    Map<String, String> given() throws IOException {
        if (schema != null && columns != null) {
            throw new IllegalArgumentException("give --schema or --columns, not both");
        }
        Map<String, String> given = new LinkedHashMap<>();
        add(given, "bucket", bucket);
        add(given, "prefix", prefix);
        add(given, "errorPrefix", errorPrefix);
        add(given, "extension", extension);
        add(given, "timeZone", timeZone);
        add(given, "gzip", gzip);
        add(given, "sizeMib", sizeMib);
        add(given, "intervalSeconds", intervalSeconds);
        add(given, "newlines", newlines);
        add(given, "splitJson", splitJson);
        add(given, "partitionBy", partitionBy);
        add(given, "schema", schema);
        add(given, "columns", columns == null ? null : BodyText.setting(columns).strip());
        add(given, "url", url);
        add(
                given,
                "accessKey",
                accessKey == null ? null : BodyText.setting(accessKey).strip());
        add(given, "retrySeconds", retrySeconds);
        return given;
    }

    private static void add(Map<String, String> given, String key, @Nullable Object value) {
        if (value != null) {
            given.put(key, value.toString());
        }
    }
}
