package io.sluice.node.api.topic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.model.topic.Subscriber;
import io.sluice.node.model.topic.SubscriptionVersion;
import io.sluice.node.model.topic.TopicSettings;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class DeliveryPoliciesTest {
    /** The gaps that were measured at AWS, which adds up to a second. */
    @ParameterizedTest
    @CsvSource({
        "linear, 3 11 20 29 38 47 56 64",
        "arithmetic, 3 5 9 16 25 36 49 65",
        "geometric, 3 4 7 13 21 33 47 65",
        "exponential, 3 3 5 7 12 21 36 64"
    })
    void backsOffAsAwsDoes(String function, String seconds) {
        RetryPolicy policy = new RetryPolicy(2, 64, 8, 0, 0, 0, function);
        int retry = 0;
        for (String gap : seconds.split(" ", -1)) {
            assertThat(policy.pauseMillis(++retry) - 1000 * Long.parseLong(gap)).isBetween(-1_500L, 1_500L);
        }
    }

    @Test
    void thePhasesFollowEachOther() {
        assertThat(IntStream.rangeClosed(1, 8)
                        .mapToLong(new RetryPolicy(1, 5, 8, 1, 2, 2, "linear")::pauseMillis)
                        .map(millis -> millis / 1000))
                .containsExactly(0L, 1L, 1L, 1L, 3L, 5L, 5L, 5L);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "{} | numRetries must be specified",
                "{'numRetries':101} | numRetries must be less than or equal to 100",
                "{'numRetries':'1'} | expecting integer, received a string",
                "{'numRetries':2,'minDelayTarget':3600,'maxDelayTarget':3600} | cannot be greater than 3600 seconds",
                "{'numRetries':1,'minDelayTarget':1,'backoffFunction':'cubic'} | [cubic] is not a valid backoff",
                "{'nope':1} | Unexpected JSON member: nope"
            })
    void namesWhatIsWrong(String retries, String error) {
        assertThatThrownBy(() ->
                        DeliveryPolicies.ofSubscription(("{'healthyRetryPolicy':" + retries + "}").replace('\'', '"')))
                .hasMessageContaining(error);
    }

    /** A stored policy that could not be used would stop a subscription's deliveries. */
    @Test
    void whatIsAcceptedCanBeUsed() {
        Random random = new Random(18);
        List<String> values = List.of(
                "null",
                "0",
                "1",
                "2",
                "-1",
                "1.5",
                "1e40",
                "\"linear\"",
                "\"text/plain\"",
                "\"text/plain\\r\\nx: y\"",
                "[]",
                "{}",
                "true");
        int accepted = 0;
        for (int i = 0; i < 20_000; i++) {
            UnaryOperator<String> some =
                    usual -> random.nextInt(4) > 0 ? usual : values.get(random.nextInt(values.size()));
            String given = "{\"healthyRetryPolicy\":"
                    + some.apply("{\"numRetries\":" + some.apply("3") + ",\"minDelayTarget\":" + some.apply("1")
                            + ",\"maxDelayTarget\":" + some.apply("9") + ",\"backoffFunction\":"
                            + some.apply("\"geometric\"") + "}")
                    + ",\"requestPolicy\":"
                    + some.apply("{\"headerContentType\":" + some.apply("\"application/json\"") + "}") + "}";
            String stored;
            try {
                stored = DeliveryPolicies.ofSubscription(given);
            } catch (ApiFailure refused) {
                continue;
            }
            JsonNode effective = DeliveryPolicies.effective(
                    new TopicSettings("", "", new TreeMap<>()),
                    new SubscriptionVersion(
                            1,
                            new Subscriber("", "", "http", "", ""),
                            new TreeMap<>(Map.of("DeliveryPolicy", stored)),
                            0,
                            0));
            assertThat(effective.at("/requestPolicy/headerContentType").asText())
                    .as(given)
                    .matches("\\w+/[ -~]+");
            accepted++;
        }
        assertThat(accepted).isPositive();
    }
}
