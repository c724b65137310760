package io.sluice.node.edge.bucket;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the web hook of SeaweedFS's filer. It reports each change of a file or folder under the path that this had, so
 * most are no events of S3.
 */
final class SeaweedEvents {
    private static final Pattern OBJECT = Pattern.compile("/buckets/([^/.][^/]*)/(?!\\.uploads/)(.+)", Pattern.DOTALL);

    /** In a bucket with versions, each is a file in a folder beside its key. */
    private static final Pattern VERSION = Pattern.compile("(.+)\\.versions/v_([^/]+)", Pattern.DOTALL);

    private SeaweedEvents() {}

    static List<ObjectEvent> read(JsonNode hook, Instant now) {
        JsonNode change = hook.path("message");
        JsonNode before = change.path("old_entry");
        JsonNode after = change.path("new_entry");
        String oldPath = hook.path("key").asText();
        String parent = change.path("new_parent_path").asText("");
        String newPath =
                parent.isEmpty() ? oldPath : parent + "/" + after.path("name").asText();
        boolean stays = isFile(before) && isFile(after) && newPath.equals(oldPath);
        List<ObjectEvent> events = new ArrayList<>();
        if (isFile(before) && !stays) {
            event(oldPath, before, false, now).ifPresent(events::add);
        }
        if (isFile(after) && !(stays && hasSameContent(before, after))) {
            event(newPath, after, true, now).ifPresent(events::add);
        }
        return events;
    }

    private static boolean isFile(JsonNode entry) {
        return entry.isObject() && !entry.path("is_directory").asBoolean();
    }

    /** A change of tags rewrites the entry too. A new upload has new chunks, or a new time if it is small. */
    private static boolean hasSameContent(JsonNode before, JsonNode after) {
        return before.path("content").equals(after.path("content"))
                && before.path("chunks")
                        .findValues("fid")
                        .equals(after.path("chunks").findValues("fid"))
                && before.path("chunks")
                        .findValues("modified_ts_ns")
                        .equals(after.path("chunks").findValues("modified_ts_ns"))
                && (after.has("chunks") || before.at("/attributes/mtime").equals(after.at("/attributes/mtime")));
    }

    private static Optional<ObjectEvent> event(String path, JsonNode entry, boolean written, Instant now) {
        Matcher object = OBJECT.matcher(path);
        if (!object.matches()) {
            return Optional.empty();
        }
        Matcher version = VERSION.matcher(object.group(2));
        boolean isVersion = version.matches() && entry.path("extended").has("Seaweed-X-Amz-Version-Id");
        boolean marker = extended(entry, "Seaweed-X-Amz-Delete-Marker").equals("true");
        ObjectNode details = JsonNodeFactory.instance.objectNode();
        if (written && !marker) {
            details.put("size", entry.at("/attributes/file_size").asLong()).put("eTag", eTag(entry));
        }
        if (isVersion) {
            details.put("versionId", version.group(2));
        }
        details.put("sequencer", "%016X".formatted(ChronoUnit.MICROS.between(Instant.EPOCH, now)));
        String name = !written
                ? "ObjectRemoved:Delete"
                : marker
                        ? "ObjectRemoved:DeleteMarkerCreated"
                        : eTag(entry).contains("-") ? "ObjectCreated:CompleteMultipartUpload" : "ObjectCreated:Put";
        String key = isVersion ? version.group(1) : object.group(2);
        return Optional.of(
                new ObjectEvent(name, object.group(1), key, now, details, JsonNodeFactory.instance.missingNode()));
    }

    private static String eTag(JsonNode entry) {
        String stored = extended(entry, "Seaweed-X-Amz-ETag").replace("\"", "");
        return stored.isEmpty() ? HexFormat.of().formatHex(bytes(entry.at("/attributes/md5"))) : stored;
    }

    private static String extended(JsonNode entry, String name) {
        return new String(bytes(entry.path("extended").path(name)), StandardCharsets.UTF_8);
    }

    private static byte[] bytes(JsonNode base64) {
        return Base64.getDecoder().decode(base64.asText(""));
    }
}
