package io.sluice.client.cli.saved;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.Iterators;
import io.sluice.api.v1.SendMessageBatchRequest;
import io.sluice.api.v1.SendMessageBatchRequestEntry;
import io.sluice.api.v1.SendMessageBatchResponse;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class ImportTest {
    private static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");

    private final Map<String, SendMessageBatchRequestEntry> stored = new LinkedHashMap<>();
    private final List<Integer> batchSizes = new ArrayList<>();
    private ImportTarget target = ImportTarget.of("q", Map.of(), Set.of());
    private String label = "";

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'body':'a'}\n{'body':'ü'}",
                "\ufeff{'body':'a'}\r\n\r\n  \r\n{'body':'ü','group':null}\r\n",
                "{\n  'body': 'a'\n}\n{\n  'body': '\\u00fc'\n}\n",
                "[{'body':'a'},\n{'body':'ü'}]",
                "{'messages':[{'body':'a','receipt':'r'}],'withheld':'x'}\n"
                        + "{'messages':[]}\n{'messages':[{'body':'ü'}]}",
                "{'key':'k','data':'a'}\n{'key':'k','data_base64':'w7w='}"
            })
    void readsFilesAsPeopleSaveThem(String text) throws IOException {
        run(text);
        String marked = "\ufeff" + text.replace("\ufeff", "").replace('\'', '"');
        ImportBatches again = run(new ByteArrayInputStream(marked.getBytes(StandardCharsets.UTF_16LE)));

        assertThat(bodies()).containsExactly("a", "ü");
        assertThat(again.replayed()).isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            plain text                                   | not valid JSON
            {'body':'b'                                  | not valid JSON up to line 4
            {'body':'b','body':'c'}                      | Duplicate field
            17                                           | a record is a JSON object
            {}                                           | no body
            {'body':{'a':1}}                             | body must be a string
            {'body':'b','prority':9}                     | "prority" is unknown
            {'body':'\\ud800'}                           | surrogate
            {'body':'\\u0001'}                           | U+0001
            {'body':'cut','body_bytes':9}                | it was cut
            {'body':'b','priority':9}                    | --drop priority
            {'body':'b','priority':10}                   | 0 to 9
            {'body':'b','deduplication_id':'d'}          | --drop deduplication-id
            {'body':'b','due':'2030-01-01T00:15:01Z'}    | --drop delay
            {'body':'b','expires':'tomorrow'}            | expires must be a time
            {'body':'b','attributes':{'a':'x'}}          | attribute a: it needs a type
            {'key':'a b','data':'b'}                     | --drop group
            {'key':'k','data_base64':'/w=='}             | binary
            {'body':'b','attributes':{'sluice.timeToLive':{'type':'Number','value':'5'}}} | use the field expires
            """)
    void aBadRecordIsNamedAndOnlyThoseBeforeItAreSent(String record, String cause) {
        assertThatThrownBy(() -> run("{'body':'a'}\n\n" + record + "\n{'body':'c'}"))
                .hasMessageStartingWith("file, line 3: ")
                .hasMessageContaining(cause);
        assertThat(bodies()).containsExactly("a");
    }

    @Test
    void textInAnotherEncodingIsRefusedAtItsLine() {
        byte[] latin = "{\"body\":\"a\"}\n{\"body\":\"ü\"}".getBytes(StandardCharsets.ISO_8859_1);

        assertThatThrownBy(() -> run(new ByteArrayInputStream(latin))).hasMessageContainingAll("not UTF-8", "line 2");
        assertThat(bodies()).containsExactly("a");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"{\"body\":\"|x", "{\"body\":[|{},"})
    void anEndlessRecordIsRefused(String start, String repeated) {
        byte[] part = repeated.repeat(1000).getBytes(StandardCharsets.UTF_8);
        InputStream endless = new SequenceInputStream(
                Iterators.asEnumeration(Stream.iterate(start.getBytes(StandardCharsets.UTF_8), _ -> part)
                        .map(ByteArrayInputStream::new)
                        .iterator()));

        assertThatThrownBy(() -> run(endless)).hasMessageContaining("line 1: the record is too long");
    }

    @Test
    void theLargestMessagesFitAlsoIfEveryCharacterIsEscaped() throws IOException {
        run(("{'body':'" + "\\u003c".repeat(1 << 20) + "'}\n").repeat(2));

        assertThat(batchSizes).containsExactly(1, 1);
        assertThatThrownBy(() -> run("{'body':'" + "x".repeat((1 << 20) + 1) + "'}"))
                .hasMessageContaining("MaximumMessageSize");
    }

    @Test
    void aRepeatAfterLinesHaveShiftedSendsEachEqualMessageOnce() throws IOException {
        String equal = "{'body':'same'}\n".repeat(150);
        assertThatThrownBy(() -> run(equal + "{'body':'refused'}\n" + equal)).hasMessage("file, line 151: no");
        assertThat(batchSizes).containsExactly(100, 100);

        ImportBatches mended = run("{'body':'first'}\n" + equal + "{'body':'x'}\n{'body':'y'}\n" + equal);

        assertThat(bodies()).hasSize(303).filteredOn("same"::equals).hasSize(300);
        assertThat(List.of(mended.sent(), mended.replayed())).containsExactly(104L, 199L);
    }

    @Test
    void equalRecordsAreToldApartAfterTheirTableHasGrown() throws IOException {
        String distinct = IntStream.range(0, 9_000)
                .mapToObj(n -> "{'body':'" + n + "'}\n")
                .collect(Collectors.joining());

        assertThat(run(distinct + distinct).sent()).isEqualTo(18_000);
        assertThat(run(distinct).sent()).isZero();
    }

    @Test
    void aMessageIsKnownByItsIdAndContentUntilTheLabelChanges() throws IOException {
        String file = "{'message_id':'1','body':'a'}{'message_id':'1','body':'a'}"
                + "{'message_id':'2','body':'a'}{'message_id':'2','body':'b'}";

        assertThat(run(file).sent()).isEqualTo(3);
        label = "second";
        assertThat(run(file).sent()).isEqualTo(3);
        assertThat(run(file).sent()).isZero();
    }

    @Test
    void delaysAndLifetimesEndWhenTheyDidBefore() throws IOException {
        String file = "{'body':'over','expires':'2030-01-01T00:00:00Z'}"
                + "{'body':'a','due':'2030-01-01T00:15:00Z','expires':'2030-01-01T01:00:00Z'}";

        run(file);

        assertThat(stored.values()).singleElement().satisfies(entry -> {
            assertThat(entry.getDelaySeconds()).isEqualTo(900);
            assertThat(entry.getMessageSystemAttributesOrThrow("sluice.millisToLive")
                            .getStringValue())
                    .isEqualTo("3600000");
        });
        target = ImportTarget.of("q", Map.of(), Set.of(ImportTarget.Part.LIFETIME));
        run(file);
        assertThat(bodies()).containsExactly("a", "over");
    }

    @Test
    void batchesRunAtOnceUnlessTheyShareAMessageGroup() throws IOException {
        CyclicBarrier both = new CyclicBarrier(2);
        Set<String> answered = ConcurrentHashMap.newKeySet();
        ImportBatches batches = new ImportBatches(
                request -> {
                    SendMessageBatchRequestEntry entry = request.getEntries(0);
                    if (entry.getMessageBody().equals("later")) {
                        assertThat(answered).contains("a");
                    } else {
                        assertThatNoException().isThrownBy(() -> both.await(20, TimeUnit.SECONDS));
                        answered.add(entry.getMessageGroupId());
                    }
                    return SendMessageBatchResponse.getDefaultInstance();
                },
                "file",
                8);

        for (String[] message : new String[][] {{"a", "first"}, {"b", "first"}, {"a", "later"}}) {
            batches.add(
                    SendMessageBatchRequestEntry.newBuilder()
                            .setMessageGroupId(message[0])
                            .setMessageBody(message[1]),
                    1 << 20,
                    1);
        }
        batches.flush();

        assertThat(answered).containsExactlyInAnyOrder("a", "b");
    }

    private ImportBatches run(String text) throws IOException {
        return run(new ByteArrayInputStream(text.replace('\'', '"').getBytes(StandardCharsets.UTF_8)));
    }

    private ImportBatches run(InputStream in) throws IOException {
        ImportBatches batches = new ImportBatches(this::store, "file", 1);
        new Import(target, batches, label, InstantSource.fixed(NOW)).run("file", in);
        return batches;
    }

    /** As a standard queue does, which stores the entries after one that it refuses. */
    private SendMessageBatchResponse store(SendMessageBatchRequest.Builder request) {
        SendMessageBatchResponse.Builder response = SendMessageBatchResponse.newBuilder();
        batchSizes.add(request.getEntriesCount());
        for (SendMessageBatchRequestEntry entry : request.getEntriesList()) {
            if (entry.getMessageBody().equals("refused")) {
                response.addFailedBuilder().setId(entry.getId()).setMessage("no");
            } else {
                response.addSuccessfulBuilder()
                        .setReplayed(stored.putIfAbsent(entry.getIdempotencyKey(), entry) != null);
            }
        }
        return response.build();
    }

    private List<String> bodies() {
        return stored.values().stream()
                .map(SendMessageBatchRequestEntry::getMessageBody)
                .toList();
    }
}
