package io.sluice.node.model.queue;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RetryPolicyTest {
    @ParameterizedTest
    @CsvSource({"1,1", "5,900", "1,43200", "43200,43200", "10,11"})
    void waitsDoubleAndStayWithinThePolicy(int min, int max) {
        RetryPolicy policy = new RetryPolicy(min, max);
        assertThat(RetryPolicy.of(policy.text())).contains(policy);
        for (int failures = 1; failures <= 1_000; failures += 1 + failures / 20) {
            double doubled = min * 1000.0 * Math.pow(2, failures - 1);
            for (long sequence : List.of(1L, 2L, 77L, Long.MIN_VALUE + 3, Long.MAX_VALUE)) {
                assertThat((double) policy.waitMillis(failures, sequence))
                        .isBetween(min * 1000.0, max * 1000.0)
                        .isBetween(Math.min(doubled, max * 800.0), doubled * 1.25);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"1,5000,6250", "20,720000,900000"})
    void messagesThatFailTogetherReturnApart(int failures, long shortest, long longest) {
        Map<Long, Long> byTenth = LongStream.rangeClosed(1, 1_000)
                .map(sequence -> new RetryPolicy(5, 900).waitMillis(failures, sequence))
                .boxed()
                .collect(Collectors.groupingBy(
                        wait -> (wait - shortest) * 10 / (longest - shortest), Collectors.counting()));
        assertThat(byTenth.values()).hasSize(10).allMatch(count -> count > 80);
    }
}
