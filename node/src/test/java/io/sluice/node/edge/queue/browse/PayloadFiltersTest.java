package io.sluice.node.edge.queue.browse;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.sluice.node.api.encryption.PayloadCipher;
import io.sluice.node.api.message.Payloads;
import io.sluice.node.api.message.UserAttribute;
import io.sluice.node.machine.PayloadFilter;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.queue.ReceiveFailure;
import io.sluice.node.model.queue.browse.BrowseEntry;
import io.sluice.node.model.queue.browse.BrowseFilter;
import io.sluice.node.model.queue.browse.BrowsedState;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

public final class PayloadFiltersTest {
    private static final long NOW = 1_000_000;
    private static final String ORDER =
            "{\"id\":17,\"price\":10.5,\"ok\":true,\"no\":null,\"tags\":[\"a\",\"b\"],\"to\":{\"city\":\"Ulm\"}}";

    private final PayloadFilters filters = new PayloadFilters(new PayloadCipher());

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            quoteCharacter = '`',
            value = {
                "true; MATCHED",
                "false; NOT_MATCHED",
                "body.contains('price'); MATCHED",
                "body.contains('prize'); NOT_MATCHED",
                "body.matches('\"id\":[0-9]+,'); MATCHED",
                "json.id == 17; MATCHED",
                "json.id == 18; NOT_MATCHED",
                "json.price > 10; MATCHED",
                "json.price < 10; NOT_MATCHED",
                "json.ok; MATCHED",
                "json.no == null; MATCHED",
                "json.to.city == 'Ulm'; MATCHED",
                "'b' in json.tags; MATCHED",
                "json.tags.exists(t, t == 'c'); NOT_MATCHED",
                "has(json.nothing); NOT_MATCHED",
                "json.nothing == 1; FAILED",
                "json.to == 'Ulm' || json.id == 17; MATCHED",
                "json.id + 'x' == '17x'; FAILED",
                "attributes['color'] == 'red'; MATCHED",
                "attributes['weight'] == '3'; MATCHED",
                "'blob' in attributes; NOT_MATCHED",
                "attributes['none'] == 'x'; FAILED",
                "group == 'g1'; MATCHED",
                "state == 'in_flight'; MATCHED",
                "age == 100; MATCHED",
                "age > 3600; NOT_MATCHED",
                "receives >= 2; MATCHED",
                "size == 79; MATCHED",
                "json; FAILED"
            })
    void judges(String expression, PayloadFilter.Verdict expected) {
        PayloadFilter filter = filter("", expression);

        assertThat(filter.evaluate(message(ORDER), NOW)).isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "body ==", "body", "nothing == 1", "body.contains(1)", "age + 1", "while (true) {}"})
    void refusesWhatIsNoCondition(String expression) {
        assertThat(MessageExpression.of(expression).<Boolean>match(good -> true, bad -> false))
                .isFalse();
    }

    @Test
    void boundsAnExpression() {
        String longest = "true" + " ".repeat(4092);
        String deep = "(".repeat(300) + "true" + ")".repeat(300);

        assertThat(MessageExpression.of(longest).<Boolean>match(good -> true, bad -> false))
                .isTrue();
        assertThat(MessageExpression.of(longest + " ").<Boolean>match(good -> true, bad -> false))
                .isFalse();
        assertThat(MessageExpression.of(deep).<Boolean>match(good -> true, bad -> false))
                .isFalse();
    }

    /** Each of a thousand elements with each other: a million steps. */
    @Test
    void boundsAnEvaluation() {
        String list = "[" + "1,".repeat(999) + "1]";
        PayloadFilter filter = filter("", "json.all(a, json.all(b, a == b))");

        assertThat(filter.evaluate(message(list), NOW)).isEqualTo(PayloadFilter.Verdict.FAILED);
        assertThat(filter.evaluate(message("[1,1]"), NOW)).isEqualTo(PayloadFilter.Verdict.MATCHED);
    }

    /** A matcher that tries everything would take for ever. */
    @Test
    void matchesInLinearTime() {
        PayloadFilter filter = filter("", "body.matches('^(a+)+$')");

        assertThat(filter.evaluate(message("a".repeat(5000) + "b"), NOW)).isEqualTo(PayloadFilter.Verdict.NOT_MATCHED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"plain text", "{", "1 2", "123456789012345678901234567890", "{\"a\":1}}"})
    void cannotSayOfWhatIsNoJson(String body) {
        assertThat(filter("", "json == 1").evaluate(message(body), NOW)).isEqualTo(PayloadFilter.Verdict.FAILED);
    }

    @Test
    void cannotSayOfWhatIsTooDeep() {
        String deep = "[".repeat(2000) + "]".repeat(2000);

        assertThat(filter("", "json == 1").evaluate(message(deep), NOW)).isEqualTo(PayloadFilter.Verdict.FAILED);
    }

    @Test
    void picksAGroup() {
        assertThat(filter("g1", "").evaluate(message("x"), NOW)).isEqualTo(PayloadFilter.Verdict.MATCHED);
        assertThat(filter("g2", "").evaluate(message("x"), NOW)).isEqualTo(PayloadFilter.Verdict.NOT_MATCHED);
        assertThat(filter("g2", "json.nothing").evaluate(message("x"), NOW))
                .isEqualTo(PayloadFilter.Verdict.NOT_MATCHED);
        assertThat(filter("", "").evaluate(message("x"), NOW)).isEqualTo(PayloadFilter.Verdict.MATCHED);
    }

    private PayloadFilter filter(String group, String expression) {
        return filters.make(new BrowseFilter(List.of(), group, 0, Long.MAX_VALUE, expression))
                .orElseThrow();
    }

    public static BrowseEntry message(String body) {
        Bytes payload = Payloads.encode(
                body.getBytes(StandardCharsets.UTF_8),
                new byte[16],
                List.of(
                        new UserAttribute("blob", "Binary", ByteString.copyFromUtf8("b"), true),
                        new UserAttribute("color", "String", ByteString.copyFromUtf8("red"), false),
                        new UserAttribute("weight", "Number", ByteString.copyFromUtf8("3"), false)),
                "",
                "sender",
                "g1",
                "");
        return new BrowseEntry(
                5,
                BrowsedState.IN_FLIGHT,
                2,
                910_000,
                950_000,
                NOW + 5,
                "",
                NOW - 100_999,
                payload,
                Optional.empty(),
                0,
                List.of(),
                4,
                Optional.empty());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        905000 | receives == 0 && reason == '' && age == 5
        915000 | receives == 1 && reason == ''
        925000 | receives == 1 && reason == 'no address'
        955000 | receives == 2 && reason == 'no address' && age == 55
        """)
    void judgesAMessageAsItWasAtAnEarlierTime(long millis, String expression) {
        BrowseEntry message = received(2, List.of(new ReceiveFailure(1, 910_000, 920_000, "", "no address")));

        assertThat(filter("", expression).evaluate(message, millis)).isEqualTo(PayloadFilter.Verdict.MATCHED);
    }

    @ParameterizedTest
    @CsvSource({"receives >= 0, FAILED", "reason.size() >= 0, FAILED", "body.size() > 0, MATCHED"})
    void doesNotGuessAtFailuresThatAreNoLongerListed(String expression, PayloadFilter.Verdict verdict) {
        BrowseEntry message = received(
                30,
                LongStream.rangeClosed(21, 30)
                        .mapToObj(receive -> new ReceiveFailure(receive, 950_000, 950_000, "", "busy"))
                        .toList());

        assertThat(filter("", expression).evaluate(message, 940_000)).isEqualTo(verdict);
    }

    private static BrowseEntry received(long receives, List<ReceiveFailure> failed) {
        return new BrowseEntry(
                5,
                BrowsedState.IN_FLIGHT,
                receives,
                910_000,
                950_000,
                NOW,
                "",
                900_000,
                message("x").payload(),
                Optional.empty(),
                0,
                failed,
                4,
                Optional.empty());
    }
}
