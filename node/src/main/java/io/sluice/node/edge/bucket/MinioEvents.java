package io.sluice.node.edge.bucket;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** Reads the web hook of MinIO. Its records have nearly S3's form, with other names for the source and the event. */
final class MinioEvents {
    /** MinIO reports these under the names of creations and removals, although no object has come or gone. */
    private static final Map<String, String> RENAMED = Map.of(
            "ObjectCreated:PutTagging", "ObjectTagging:Put",
            "ObjectCreated:DeleteTagging", "ObjectTagging:Delete",
            "ObjectCreated:PutRetention", "ObjectRetention:Put",
            "ObjectCreated:PutLegalHold", "ObjectLegalHold:Put",
            "ObjectRemoved:NoOP", "ObjectAccessed:NoOP");

    private MinioEvents() {}

    static ObjectEvent read(JsonNode record) {
        JsonNode object = record.at("/s3/object");
        String given = record.path("eventName").asText().replaceFirst("^s3:", "");
        String bucket = record.at("/s3/bucket/name").asText();
        if (given.isEmpty() || bucket.isEmpty()) {
            throw new IllegalArgumentException("a record has no eventName or no s3.bucket.name");
        }
        String name = RENAMED.getOrDefault(given, given);
        ObjectNode details = JsonNodeFactory.instance.objectNode();
        if (name.startsWith("ObjectCreated:")) {
            details.put("size", object.path("size").asLong()); // MinIO leaves out a size of 0
        }
        for (String field : List.of("eTag", "versionId", "sequencer")) {
            if (!object.path(field).asText("").isEmpty()) {
                details.put(field, object.path(field).asText());
            }
        }
        return new ObjectEvent(
                name,
                bucket,
                URLDecoder.decode(object.path("key").asText(), StandardCharsets.UTF_8),
                Instant.parse(record.path("eventTime").asText()),
                details,
                record);
    }
}
