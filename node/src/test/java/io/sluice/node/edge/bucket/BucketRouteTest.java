package io.sluice.node.edge.bucket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.sluice.api.v1.SendMessageRequest;
import io.sluice.node.api.call.ApiFailure;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the web hooks of object stores become. */
final class BucketRouteTest {
    private static final Instant NOW = Instant.parse("2030-01-31T09:00:00Z");

    private static final String MINIO = """
            {"EventName": "s3:%1$s", "Key": "photos/new/a b+c.jpg", "Records": [{
              "eventVersion": "2.0", "eventSource": "minio:s3", "awsRegion": "", "eventName": "s3:%1$s",
              "eventTime": "2030-01-31T08:59:59.120Z", "userIdentity": {"principalId": "app"},
              "s3": {"bucket": {"name": "photos"},
                "object": {"key": "new%%2Fa+b%%2Bc.jpg", "eTag": "e1", "sequencer": "18"}}}]}
            """;

    @Test
    void minioGetsTheNamesAndTheEncodingOfS3() throws IOException {
        JsonNode record = new ObjectMapper()
                .readTree(bodies("", MINIO.formatted("ObjectCreated:Put")).get(0))
                .at("/Records/0");

        assertThat(record.path("eventSource").asText()).isEqualTo("aws:s3");
        assertThat(record.path("eventName").asText()).isEqualTo("ObjectCreated:Put");
        assertThat(record.path("awsRegion").asText()).isEqualTo("eu-west-1");
        assertThat(record.path("eventTime").asText()).isEqualTo("2030-01-31T08:59:59.120Z");
        assertThat(record.at("/s3/bucket/arn").asText()).isEqualTo("arn:aws:s3:::photos");
        assertThat(record.at("/s3/object").toString())
                .isEqualTo("{\"key\":\"new/a+b%2Bc.jpg\",\"size\":0,\"eTag\":\"e1\",\"sequencer\":\"18\"}");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''        | ObjectRemoved:Delete     | 1
            ''        | ObjectCreated:PutTagging | 0
            ''        | ObjectAccessed:Get       | 0
            events=s3:ObjectCreated:*            | ObjectRemoved:Delete     | 0
            events=ObjectTagging,ObjectRemoved:* | ObjectCreated:PutTagging | 1
            prefix=new/a%20b&suffix=.jpg         | ObjectCreated:Put        | 1
            prefix=old/            | ObjectCreated:Put        | 0
            bucket=videos&bucket=photos          | ObjectCreated:Put        | 1
            bucket=photo           | ObjectCreated:Put        | 0
            """)
    void theUrlFilters(String query, String event, int messages) {
        assertThat(bodies(query, MINIO.formatted(event))).hasSize(messages);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            /buckets/b/k | new_entry: {name: k}                       | Put
            /buckets/b/k | old_entry: {name: k}                       | Delete
            /buckets/b/k | old_entry: {name: k, content: YQ==}, new_entry: {name: k}             | Put
            /buckets/b/k | old_entry: {name: k}, new_entry: {name: k, extended: {tag: YQ==}}     |
            /buckets/b/k | new_entry: {name: k, is_directory: true}   |
            /buckets/b/.uploads/1/2   | new_entry: {name: '2'}                     |
            /etc/filer.conf           | new_entry: {name: filer.conf}              |
            /buckets/b/k | old_entry: {name: k}, new_entry: {name: m}, new_parent_path: /buckets/b | Delete Put
            """)
    void seaweedReportsOnlyChangesOfObjects(String path, String change, @Nullable String events) throws IOException {
        String hook = new YAMLMapper()
                .readTree("{event_type: any, key: " + path + ", message: {" + change + "}}")
                .toString();

        assertThat(bodies("", hook).stream()
                        .map(body -> body.replaceFirst(".*\"eventName\":\"\\w+:(\\w+).*", "$1"))
                        .collect(Collectors.joining(" ")))
                .isEqualTo(events == null ? "" : events);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "[", "{}", "{\"Records\": [{}]}", "{\"Records\": 1}"})
    void anotherBodyIsRefused(String body) {
        assertThatThrownBy(() -> bodies("", body))
                .isInstanceOf(ApiFailure.class)
                .hasMessageContaining("no web hook");
    }

    @Test
    void aMisspeltFilterIsRefused() {
        assertThatThrownBy(() -> bodies("prefx=a", MINIO.formatted("ObjectCreated:Put")))
                .hasMessageContaining("prefix");
        assertThatThrownBy(() -> bodies("events=s3:ObjectCreate:*", MINIO.formatted("ObjectCreated:Put")))
                .hasMessageContaining("knows no event ObjectCreate;");
    }

    @Test
    void aKeyThatLooksLikeAVersionStaysWhole() {
        String hook = """
                {"event_type": "create", "key": "/buckets/b/a.versions/v_1", "message": {"new_entry": {"name": "v_1"}}}
                """;

        assertThat(bodies("", hook)).singleElement().asString().contains("a.versions/v_1");
    }

    private static List<String> bodies(String query, String hook) {
        return BucketRoute.of("/bucket-events/queue/uploads", query)
                .orElseThrow()
                .requests(hook.getBytes(StandardCharsets.UTF_8), "eu-west-1", NOW)
                .stream()
                .map(request -> ((SendMessageRequest) request).getMessageBody())
                .toList();
    }
}
