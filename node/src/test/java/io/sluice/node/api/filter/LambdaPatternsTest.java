package io.sluice.node.api.filter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Where Lambda's patterns differ from the policies of SNS. */
final class LambdaPatternsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            [{"a": [{"anything-but": ["x"]}]}]                        | {"a": null}      | true
            {"a": [{"anything-but": ["x"]}]}                          | {"a": null}      | false
            [{"a": [{"anything-but": ["x"]}]}]                        | {"b": 1}         | false
            [{"a": [{"exists": true}]}]                               | {"a": null}      | true
            [{"a": [{"exists": false}]}]                              | {"a": null}      | false
            [{"a": [1], "b": [1]}, {"c": [1], "d": [1], "e": [1], "f": [1]}] | {"a": 1, "b": 1} | true
            [{"a": [1], "b": [1], "c": [1], "d": [1], "e": [1], "f": [1]}]   | {"a": 1, "b": 1} | false
            [{"a": [1]}, {"prefix": ["p"]}]                           | {"prefix": "p"}  | true
            [{"a": {"b": {"c": [1,2,3,4], "d": [1,2,3,4], "e": [1,2]}}}] | {"a.b": {"c": 4, "d": 1, "e": 2}} | true
            """)
    void aListHoldsPatternsOfLambda(String filter, String body, boolean matches) {
        assertThat(FilterPolicy.parseForPipe(filter).matches(Field.ofBody(body).orElseThrow()))
                .isEqualTo(matches);
    }

    @ParameterizedTest
    @ValueSource(strings = {"[]", "[1]", "[[]]", "[{}]"})
    void aListWithoutPatternsIsRefused(String filter) {
        assertThatThrownBy(() -> FilterPolicy.parseForPipe(filter)).isInstanceOf(InvalidFilterException.class);
    }

    @Test
    void aSubscriptionTakesNoList() {
        assertThatThrownBy(() -> FilterPolicy.parse("[{\"a\": [1]}]")).hasMessageContaining("not an object");
    }
}
