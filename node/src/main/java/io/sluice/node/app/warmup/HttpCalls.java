package io.sluice.node.app.warmup;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** The calls that AWS's SDKs make under load. Each round has one thread. */
public final class HttpCalls {
    private static final int BATCH = 8;
    private static final String BODY = "warm-up ".repeat(25);

    private final ObjectMapper json = new ObjectMapper();
    private final ScratchSettings settings;
    private final ScratchResources resources;
    private final SignedPosts posts;
    private String shardIterator = "";

    HttpCalls(ScratchSettings settings) throws IOException {
        this.settings = settings;
        this.resources = new ScratchResources(settings);
        this.posts = new SignedPosts(settings);
    }

    /** Sends, receives and deletes, singly and in batches. */
    void useQueue(int round) throws IOException {
        String queue = posts.url(settings.member(round)) + resources.edge().accountId() + "/" + resources.httpQueue();
        for (int single = 0; single < 2; single++) {
            sqs(round, "SendMessage", Map.of("QueueUrl", queue, "MessageBody", BODY));
        }
        List<Map<String, String>> sends = IntStream.range(0, BATCH)
                .mapToObj(entry -> Map.of("Id", Integer.toString(entry), "MessageBody", BODY))
                .toList();
        sqs(round, "SendMessageBatch", Map.of("QueueUrl", queue, "Entries", sends));
        JsonNode received = sqs(
                round, "ReceiveMessage", Map.of("QueueUrl", queue, "MaxNumberOfMessages", 10, "WaitTimeSeconds", 1));
        List<Map<String, String>> deletes = new ArrayList<>();
        for (JsonNode message : received.path("Messages")) {
            String receipt = message.path("ReceiptHandle").asText();
            if (deletes.isEmpty()) {
                sqs(round, "DeleteMessage", Map.of("QueueUrl", queue, "ReceiptHandle", receipt));
            }
            deletes.add(Map.of("Id", Integer.toString(deletes.size()), "ReceiptHandle", receipt));
        }
        if (deletes.size() > 1) {
            sqs(round, "DeleteMessageBatch", Map.of("QueueUrl", queue, "Entries", deletes.subList(1, deletes.size())));
        }
    }

    /** Publishes, and puts and reads records. */
    void useTopicAndStream(int round) throws IOException {
        String form = "Action=Publish&Version=2010-03-31&TopicArn=" + encoded(resources.topicArn()) + "&Message="
                + encoded(BODY);
        posts.post(
                settings.member(round),
                "sns",
                Map.of("content-type", "application/x-www-form-urlencoded; charset=utf-8"),
                form.getBytes(StandardCharsets.UTF_8));
        if (shardIterator.isEmpty()) {
            Map<String, String> latest = Map.of(
                    "StreamName", resources.stream(), "ShardId", ScratchResources.SHARD, "ShardIteratorType", "LATEST");
            shardIterator = kinesis(round, "GetShardIterator", latest)
                    .path("ShardIterator")
                    .asText();
        }
        List<Map<String, Object>> records = IntStream.range(0, BATCH)
                .mapToObj(record -> Map.<String, Object>of(
                        "PartitionKey", "key-" + record, "Data", BODY.getBytes(StandardCharsets.UTF_8)))
                .toList();
        kinesis(round, "PutRecords", Map.of("StreamName", resources.stream(), "Records", records));
        shardIterator = kinesis(round, "GetRecords", Map.of("ShardIterator", shardIterator))
                .path("NextShardIterator")
                .asText();
    }

    private JsonNode sqs(int round, String action, Map<String, ?> request) throws IOException {
        Map<String, String> headers =
                Map.of("content-type", "application/x-amz-json-1.0", "x-amz-target", "AmazonSQS." + action);
        return json.readTree(posts.post(settings.member(round), "sqs", headers, json.writeValueAsBytes(request)));
    }

    private JsonNode kinesis(int round, String action, Map<String, ?> request) throws IOException {
        Map<String, String> headers =
                Map.of("content-type", "application/x-amz-json-1.1", "x-amz-target", "Kinesis_20131202." + action);
        return json.readTree(posts.post(settings.member(round), "kinesis", headers, json.writeValueAsBytes(request)));
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }
}
