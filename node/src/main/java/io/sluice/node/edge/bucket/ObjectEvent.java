package io.sluice.node.edge.bucket;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/**
 * What has happened to an object.
 *
 * @param name as S3 has it, such as {@code ObjectCreated:Put}
 * @param key not encoded
 * @param details further members of S3's {@code object}: the size, the ETag, the version and the sequencer
 * @param original the store's own record, if that has S3's form
 */
record ObjectEvent(String name, String bucket, String key, Instant time, ObjectNode details, JsonNode original) {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern(
                    "yyyy-MM-dd'T'HH:mm:ss.SSS'Z'", Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    /** The message that S3 would send. */
    String toMessage(String region) {
        ObjectNode message = JsonNodeFactory.instance.objectNode();
        ObjectNode record = message.putArray("Records")
                .addObject()
                .put("eventVersion", "2.1")
                .put("eventSource", "aws:s3")
                .put("awsRegion", region)
                .put("eventTime", TIME.format(time))
                .put("eventName", name);
        record.putObject("userIdentity").put("principalId", original("/userIdentity/principalId", "unknown"));
        record.putObject("requestParameters")
                .put("sourceIPAddress", original("/requestParameters/sourceIPAddress", "0.0.0.0"));
        record.putObject("responseElements")
                .put("x-amz-request-id", original("/responseElements/x-amz-request-id", ""))
                .put("x-amz-id-2", original("/responseElements/x-amz-id-2", ""));
        ObjectNode s3 = record.putObject("s3")
                .put("s3SchemaVersion", "1.0")
                .put("configurationId", original("/s3/configurationId", "sluice"));
        s3.putObject("bucket")
                .put("name", bucket)
                .put("arn", "arn:aws:s3:::" + bucket)
                .putObject("ownerIdentity")
                .put("principalId", original("/s3/bucket/ownerIdentity/principalId", "unknown"));
        s3.putObject("object")
                .put("key", URLEncoder.encode(key, StandardCharsets.UTF_8).replace("%2F", "/"))
                .setAll(details);
        return message.toString();
    }

    private String original(String pointer, String otherwise) {
        String text = original.at(pointer).asText("");
        return text.isEmpty() ? otherwise : text;
    }
}
