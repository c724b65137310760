package io.sluice.cluster.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("verify")
final class HandledOrderTest {
    @ParameterizedTest
    @CsvSource({"1 2 1 2 3, 0", "1 3 2 3, 1", "1 3, 1", "1 2, 1"})
    void repeatsPassButGapsAndLossesDoNot(String numbers, int faults) {
        HandledOrder order = new HandledOrder();
        Stream.of(numbers.split(" ")).forEach(number -> order.note("k", Integer.parseInt(number)));

        assertThat(order.faults(List.of("k"), 3)).hasSize(faults);
    }
}
