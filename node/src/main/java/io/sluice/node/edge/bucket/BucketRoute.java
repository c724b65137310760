package io.sluice.node.edge.bucket;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.common.base.Ascii;
import com.google.common.base.Preconditions;
import com.google.common.base.Splitter;
import com.google.common.hash.Hashing;
import com.google.protobuf.Message;
import com.linecorp.armeria.common.QueryParams;
import io.grpc.MethodDescriptor;
import io.sluice.api.v1.PublishRequest;
import io.sluice.api.v1.QueueServiceGrpc;
import io.sluice.api.v1.SendMessageRequest;
import io.sluice.api.v1.TopicServiceGrpc;
import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.api.call.ErrorShape;
import io.sluice.node.api.resource.Names;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The URL that an object store posts to: {@code /bucket-events/queue/NAME} or {@code /bucket-events/topic/NAME}, with
 * the filters of S3's notifications as parameters.
 */
public record BucketRoute(boolean toTopic, String name, QueryParams filters) {
    private static final Pattern PATH = Pattern.compile("/bucket-events/(queue|topic)/([\\w.-]{1,256})/?");
    private static final List<String> FILTERS = List.of("bucket", "prefix", "suffix", "events");

    /** Those of S3 and of MinIO. */
    private static final Pattern EVENT = Pattern.compile("ObjectCreated(:(Put|Post|Copy|CompleteMultipartUpload))?"
            + "|ObjectRemoved(:(Delete|DeleteMarkerCreated))?"
            + "|(Object(Accessed|Acl|Restore|Tagging|Transition)|Lifecycle\\w+|Replication)(:\\w+)?"
            + "|IntelligentTiering|ReducedRedundancyLostObject");

    private static final int RECORDS_MAX = 100;

    /** SeaweedFS lists each chunk of a file twice, with some 50 tokens. */
    private static final ObjectMapper JSON = new ObjectMapper(JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNestingDepth(64)
                    .maxTokenCount(500_000)
                    .build())
            .build());

    /** Empty if the path is another. */
    public static Optional<BucketRoute> of(String path, @Nullable String query) {
        Matcher parts = PATH.matcher(path);
        return parts.matches()
                ? Optional.of(new BucketRoute(
                        parts.group(1).equals("topic"), parts.group(2), QueryParams.fromQueryString(query)))
                : Optional.empty();
    }

    /** The method that takes the requests. */
    public MethodDescriptor<?, ?> method() {
        return toTopic ? TopicServiceGrpc.getPublishMethod() : QueueServiceGrpc.getSendMessageMethod();
    }

    /** One for each event that passes the filters. Throws {@link ApiFailure} if the body is no web hook of a store. */
    public List<Message> requests(byte[] body, String region, Instant now) {
        checkFilters();
        try {
            return events(JSON.readTree(body), now).stream()
                    .filter(this::passes)
                    .map(event -> request(event, event.toMessage(region)))
                    .toList();
        } catch (IOException | IllegalArgumentException | DateTimeException e) {
            String cause = String.valueOf(e.getMessage()).lines().findFirst().orElse("");
            throw new ApiFailure(
                    ErrorShape.VALIDATION,
                    "This is no web hook of MinIO or SeaweedFS: " + Ascii.truncate(cause, 200, "..."));
        }
    }

    private static List<ObjectEvent> events(JsonNode hook, Instant now) {
        if (hook.has("event_type") && hook.path("message").isObject()) {
            return SeaweedEvents.read(hook, now);
        }
        JsonNode records = hook.path("Records");
        Preconditions.checkArgument(records.isArray(), "it has neither Records nor event_type and message");
        Preconditions.checkArgument(records.size() <= RECORDS_MAX, "it has more than %s records", RECORDS_MAX);
        return records.valueStream().map(MinioEvents::read).toList();
    }

    /** Any value of a repeated parameter may match. Without a filter by events, objects that come and go pass. */
    private boolean passes(ObjectEvent event) {
        return passes("bucket", event.bucket()::equals)
                && passes("prefix", event.key()::startsWith)
                && passes("suffix", event.key()::endsWith)
                && wantedEvents().stream()
                        .anyMatch(wanted ->
                                event.name().equals(wanted) || event.name().startsWith(wanted + ":"));
    }

    private List<String> wantedEvents() {
        if (!filters.contains("events")) {
            return List.of("ObjectCreated", "ObjectRemoved");
        }
        return Splitter.on(',')
                .splitToStream(String.join(",", filters.getAll("events")))
                .map(wanted -> wanted.replaceFirst("^s3:", "").replaceFirst(":\\*$", ""))
                .toList();
    }

    private void checkFilters() {
        if (!FILTERS.containsAll(filters.names())) {
            throw new ApiFailure(ErrorShape.VALIDATION, "The URL may have only the parameters " + FILTERS + ".");
        }
        for (String wanted : wantedEvents()) {
            if (!EVENT.matcher(wanted).matches()) {
                throw new ApiFailure(
                        ErrorShape.VALIDATION,
                        "Sluice knows no event " + Ascii.truncate(wanted, 60, "...")
                                + "; an example is s3:ObjectCreated:*.");
            }
        }
    }

    private boolean passes(String filter, Predicate<String> matches) {
        return !filters.contains(filter) || filters.getAll(filter).stream().anyMatch(matches);
    }

    /** In a FIFO queue or topic each object is a message group. */
    private Message request(ObjectEvent event, String text) {
        String group = Names.isFifo(name) ? digest(event.bucket() + "/" + event.key()) : "";
        String deduplicationId = Names.isFifo(name) ? digest(text) : "";
        return toTopic
                ? PublishRequest.newBuilder()
                        .setTopicArn(name)
                        .setSubject("Amazon S3 Notification")
                        .setMessage(text)
                        .setMessageGroupId(group)
                        .setMessageDeduplicationId(deduplicationId)
                        .build()
                : SendMessageRequest.newBuilder()
                        .setQueueUrl(name)
                        .setMessageBody(text)
                        .setMessageGroupId(group)
                        .setMessageDeduplicationId(deduplicationId)
                        .build();
    }

    private static String digest(String text) {
        return Hashing.sha256().hashString(text, StandardCharsets.UTF_8).toString();
    }
}
