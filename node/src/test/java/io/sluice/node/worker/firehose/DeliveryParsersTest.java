package io.sluice.node.worker.firehose;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.sluice.api.v1.FormatConversion;
import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.worker.firehose.format.BadRecord;
import io.sluice.node.worker.firehose.format.HiveSchema;
import io.sluice.node.worker.firehose.format.ParquetFormat;
import io.sluice.node.worker.firehose.format.RecordRules;
import io.sluice.node.worker.firehose.format.RecordSplitter;
import io.sluice.node.worker.firehose.format.UserRecord;
import io.sluice.node.worker.firehose.query.PartitionQuery;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Any text is accepted or refused by name. Another exception from a record would stop its shard for ever. */
final class DeliveryParsersTest {
    private static final String QUERY = "{id, \"a-b\": .x[0].\"a-b\", day: .[\"t\"] | strftime(\"%Y/%m\")}";
    private static final String COMPUTED =
            "{a: (.t / 1 | floor) | todate[2:-3], b: .m.k | strptime(\"%Y-%m-%d\") | mktime,"
                    + " c: .no // .m.k | split(\"-\")[-1]}";
    private static final String COLUMNS =
            "id int, t timestamp, x array<struct<`a-b`:decimal(4,1)>>, m map<string,date>";
    private static final String RECORD =
            "{\"id\": 7, \"t\": 2678400, \"x\": [{\"a-b\": 1.50}], \"m\": {\"k\": \"2027-01-02\"}}";
    private static final List<String> PIECES = List.of(
            "",
            "\"",
            "{",
            "}",
            "[",
            "]",
            ",",
            ":",
            ".",
            "<",
            ">",
            "`",
            "%",
            "e999999999",
            "99999999999",
            "-",
            "\\ud800",
            "null",
            " ",
            "\u00fc",
            "\0");

    private final Random random = new Random(1);

    @Test
    void aQueryTakesPathsAndTimes() {
        assertThat(parse(QUERY).keysOf(ByteString.copyFromUtf8(RECORD)))
                .isEqualTo(Map.of("id", "7", "a-b", "1.50", "day", "1970/02"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "{}",
                ".a",
                "{a: .b | until(false; .)}",
                "{a: .b | sub(\"a\"; \"b\")}",
                "{a: .b[]}",
                "{a: ..[0] | range(9)}",
                "{a: .t | strptime(\"%H\")}",
                "{a: .b + 1}",
                "{a: .t | strftime(\"%q\")}",
                "{a: .b} | {c: .a}"
            })
    void otherJqIsRefused(String query) {
        assertThatThrownBy(() -> parse(query)).isInstanceOf(ApiFailure.class);
    }

    @Test
    void changedSettingsAreAcceptedOrRefused() {
        assertThat(refusals(QUERY, DeliveryParsersTest::parse)).isBetween(1L, 1_999L);
        assertThat(refusals(COMPUTED, query -> parse(query).keysOf(ByteString.copyFromUtf8(RECORD))))
                .isBetween(1L, 1_999L);
        assertThat(refusals(COLUMNS, HiveSchema::parse)).isBetween(1L, 1_999L);
    }

    @Test
    void changedRecordsAreConvertedOrRejected() throws IOException {
        assertThat(refusals(RECORD, text -> parse(QUERY).keysOf(ByteString.copyFromUtf8(text))))
                .isBetween(1L, 1_999L);
        assertThat(refusals(
                        RECORD + RECORD,
                        text -> RecordSplitter.JSON.split(
                                record(text),
                                part -> assertThat(part.data().toStringUtf8())
                                        .startsWith("{")
                                        .endsWith("}"))))
                .isBetween(1L, 1_999L);
        FormatConversion.Builder settings = FormatConversion.newBuilder();
        settings.getSchemaConfigurationBuilder().setColumns(COLUMNS);
        List<String> reasons = new ArrayList<>();
        assertThat(new ParquetFormat(settings.build(), RecordRules.EXACT)
                        .encode(
                                changed(RECORD).map(DeliveryParsersTest::record).toList(),
                                (record, reason) -> reasons.add(reason),
                                bytes -> {}))
                .isPresent();
        assertThat(reasons)
                .contains(
                        "The record is not valid JSON near byte 1.",
                        "The value of a-b does not fit the type of that column.");
    }

    @Test
    void recordsAreSplitAcrossTheParsersBuffersAndAtDelimiters() {
        List<String> parts = new ArrayList<>();
        RecordSplitter.JSON.split(
                record((RECORD + "\r\n" + RECORD).repeat(500)),
                part -> parts.add(part.data().toStringUtf8()));
        RecordSplitter.at(new byte[] {'#', '#'})
                .split(
                        record(RECORD + "####" + RECORD + "##"),
                        part -> parts.add(part.data().toStringUtf8()));
        assertThat(parts).hasSize(1_002).containsOnly(RECORD);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '`', textBlock = """
        .v[0:10]                                        ; '2027-01-31T08:15:00Z' ; 2027-01-31
        .v | .[-2:]                                     ; 'a😀b'                 ; 😀b
        (.v/1000) | strftime('%F %H')                   ; 1801383300123          ; 2027-01-31 08
        .v / 1000000000 | floor                         ; 1801383300123456789    ; 1801383300
        .v | fromdate | strftime('%Y/%j')               ; '2027-01-31T08:15:00Z' ; 2027/031
        .v | strptime('%d/%b/%Y:%T %z') | mktime | todate ; '31/Jan/2027:09:15:00 +0100' ; 2027-01-31T08:15:00Z
        .v | strptime('%Y%m%d') | strftime('%F')        ; 20270131               ; 2027-01-31
        .v | strptime('%Y-%m-%dT%H:%M:%SZ') | todate    ; '2027-01-31T08:15:00Z' ; 2027-01-31T08:15:00Z
        .v | strftime('%F')                             ; '20270131'             ; 2027-01-31
        .v | tonumber | gmtime | strftime('%F')         ; '1801383300'           ; 2027-01-31
        .v | split('T')[0]                              ; '2027-01-31T08:15:00Z' ; 2027-01-31
        .w // .v // 'NONE' | ascii_downcase             ; null                   ; none
        .v | strftime('%F')                             ; 20270131               ; 2027-01-31
        .v | gmtime | .[0]                              ; 1801383300             ; 2027
        .v | strptime('%F')                             ; '2027-02-30'           ; does not fit the pattern
        .v[0:4]                                         ; 2027                   ; no text
        .v / 0                                          ; 1                      ; divided by zero
        .w[0:4] | fromdate                              ; 1                      ; missing
        """)
    void aQueryComputesItsKeyOrNamesTheCause(String filter, String value, String expected) {
        String query = ("{k: " + filter + "}").replace('\'', '"');
        ByteString record = ByteString.copyFromUtf8(("{'v': " + value + "}").replace('\'', '"'));

        try {
            assertThat(parse(query).keysOf(record)).containsEntry("k", expected);
        } catch (BadRecord refused) {
            assertThat(refused.reason()).contains(expected);
        }
    }

    @Test
    void aQueryHasABoundedNumberOfSteps() {
        assertThatThrownBy(() -> parse("{k: " + "(".repeat(5_000) + "}")).hasMessageContaining("more than 48 steps");
    }

    @Test
    void theOldRulesTakeOnlyWhatOldNodesCanParse() {
        assertThat(PartitionQuery.parse(QUERY, RecordRules.LOOSE).keysOf(ByteString.copyFromUtf8(RECORD)))
                .hasSize(3);
        assertThatThrownBy(() -> PartitionQuery.parse("{a: .a, k: .v[0:4]}", RecordRules.LOOSE))
                .isInstanceOf(ApiFailure.class);
    }

    private static PartitionQuery parse(String query) {
        return PartitionQuery.parse(query, RecordRules.EXACT);
    }

    private long refusals(String valid, Consumer<String> parse) {
        parse.accept(valid);
        return changed(valid)
                .filter(text -> {
                    try {
                        parse.accept(text);
                        return false;
                    } catch (ApiFailure | BadRecord refused) {
                        return true;
                    }
                })
                .count();
    }

    private Stream<String> changed(String valid) {
        return random.ints(2_000, 0, valid.length())
                .mapToObj(at -> valid.substring(0, at)
                        + PIECES.get(random.nextInt(PIECES.size()))
                        + valid.substring(at + random.nextInt(2)));
    }

    private static UserRecord record(String text) {
        return new UserRecord(ByteString.copyFromUtf8(text), 0, ByteString.EMPTY);
    }
}
