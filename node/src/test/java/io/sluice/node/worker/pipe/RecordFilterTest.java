package io.sluice.node.worker.pipe;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.sluice.api.v1.ShardRecord;
import io.sluice.node.api.filter.FilterPolicy;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

final class RecordFilterTest {
    private static final RecordFilter ORDERS = filter("[{\"kind\": [\"order\"]}]");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            [{"a": [1]}]                 | [{"a": 1}]             | true
            {"a": [1]}                   | [2, [{"a": 1}]]        | true
            [{"a": [1]}]                 | [{"a": 2}]             | false
            [{"a": [1], "b": [1]}]       | [{"a": 1}, {"b": 1}]   | false
            [{"a": [1]}]                 | 1                      | false
            [{"a": [{"exists": false}]}] | 1                      | true
            [{"a": [{"exists": false}]}] | "text"                 | true
            [{"a": [{"exists": false}]}] | null                   | true
            [{"a": [{"exists": false}]}] | []                     | true
            [{"a": [{"exists": false}]}] | text                   | false
            [{"a": [{"exists": false}]}] | 1 apple                | false
            [{"a": [{"exists": false}]}] | [INFO] started         | false
            [{"a": [{"exists": false}]}] | ' '                    | false
            """)
    void anyJsonIsMatchedAndOtherTextIsRefused(String filter, String body, boolean passes) {
        assertThat(filter(filter).passes(body)).isEqualTo(passes);
    }

    static Stream<String> unreadable() {
        String order = "{\"kind\": \"order\", \"x\": %s}";
        return Stream.of(
                order.formatted("[".repeat(2_000) + "]".repeat(2_000)),
                order.formatted("9".repeat(2_000)),
                order.formatted("{\"" + "n".repeat(60_000) + "\": 1}"),
                order.formatted("[" + "1,".repeat(1 << 20) + "1]"),
                order.formatted("NaN"),
                "[1e99999999999, " + order.formatted(1) + "]",
                "\uFEFF" + order.formatted(1),
                "{\"kind\": \"view\"}\n" + order.formatted(1),
                "{\"kind\": \"order\", \"kind\": \"view\"}");
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("unreadable")
    void jsonThatCannotBeReadPasses(String body) {
        assertThat(ORDERS.passes(body)).isTrue();
    }

    @Test
    void anAggregateThatCannotBeUnpackedPasses() {
        ShardRecord record = ShardRecord.newBuilder()
                .setData(ByteString.fromHex("f3899ac2" + "00".repeat(40)))
                .build();

        assertThat(ORDERS.passes(record)).isTrue();
        assertThat(ORDERS.passesWhole(record)).isTrue();
    }

    private static RecordFilter filter(String text) {
        return new RecordFilter(Optional.of(FilterPolicy.parseForPipe(text)));
    }
}
