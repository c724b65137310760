package io.sluice.node.worker.firehose;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.ByteString;
import io.sluice.api.v1.ShardRecord;
import io.sluice.node.model.stream.BatchPlan;
import io.sluice.node.worker.firehose.format.PlainFormat;
import io.sluice.node.worker.firehose.format.RecordRules;
import io.sluice.node.worker.outbound.HttpResult;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;

/** What becomes of records that are no plain JSON. */
final class RecordErrorsTest {
    private static final ByteString MARKED = ByteString.copyFromUtf8("\ufeff{\"k\":\"a\"}");

    private final Deliveries deliveries = new Deliveries();

    @Test
    void aByteOrderMarkIsSkippedButNotInAnOldPlan() throws IOException {
        deliveries.withQuery("{k}");
        List<ShardRecord> records = List.of(Deliveries.record(MARKED));

        assertThat(deliveries.write(records).objects().values())
                .map(ByteString::toStringUtf8)
                .containsExactly("{\"k\":\"a\"}\n");
        assertThat(new Deliveries().withColumns("k string").write(records).errors())
                .isEmpty();
        deliveries.rules = RecordRules.LOOSE;
        assertThat(deliveries.write(records).reasons()).containsExactly("The record begins with a byte order mark.");
    }

    @Test
    void eachReasonNamesItsCause() throws IOException {
        Stream<ByteString> records = Stream.of(
                gzip("{}"),
                ByteString.copyFrom("{\"k\":\"caf\u00e9\"}", StandardCharsets.ISO_8859_1),
                ByteString.copyFrom("{}", StandardCharsets.UTF_16),
                ByteString.copyFromUtf8("{\"k\":1}\n{\"k\":2}\n"),
                ByteString.copyFromUtf8("{\"k\":1,}"));

        assertThat(deliveries
                        .withQuery("{k}")
                        .write(records.map(Deliveries::record).toList())
                        .reasons())
                .zipSatisfy(
                        List.of("gzip", "UTF-8", "UTF-8", "--split-json", "near byte 7"),
                        (reason, cause) -> assertThat(reason).contains(cause));
    }

    @Test
    void aFailedConversionHasTheFieldsOfAwsBesideOurs() throws IOException {
        JsonNode line =
                deliveries.withColumns("v int").write("{'v':'a'}").errors().get(0);

        assertThat(line.path("lastErrorMessage")).isEqualTo(line.path("errorMessage"));
        assertThat(Stream.of("lastErrorCode", "errorCode", "attemptsMade", "attemptEndingTimestamp")
                        .map(name -> line.path(name).asText()))
                .containsExactly("DataFormatConversion.MalformedData", "format-conversion-failed", "1", "7");
    }

    @Test
    void compressedRecordsGetNoNewline() throws IOException {
        ByteString file = deliveries
                .withNewlines()
                .write(List.of(Deliveries.record(gzip("a\n")), Deliveries.record(gzip("b\n"))))
                .onlyObject();

        assertThat(new GZIPInputStream(file.newInput())).hasBinaryContent("a\nb\n".getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void anEndpointsOwnReasonIsKeptAsOneShortLine() {
        var target =
                new HttpTarget(URI.create("http://logs/"), Map::of, PlainFormat.Compression.NONE, Duration.ZERO, false);
        String body = "{\"errorMessage\": \"no\\nlicence" + "!".repeat(5_000) + "\"}";

        assertThat(target.failure(
                                new BatchPlan(1, 2, 0, 0, 1, "plan", 0),
                                new HttpResult(HttpResult.End.COMPLETE, 403, body, "", false, 0, Optional.empty()))
                        .orElseThrow())
                .contains("answered 403: no licence!")
                .hasSizeLessThan(300);
    }

    private static ByteString gzip(String text) throws IOException {
        return ByteString.copyFrom(PlainFormat.Compression.GZIP.apply(text.getBytes(StandardCharsets.UTF_8)));
    }
}
