package io.sluice.cluster.check;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.client.ShardLease;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The checker of consumer groups catches planted faults. */
@Tag("verify")
final class GroupHistoryTest {
    @ParameterizedTest
    @CsvSource({
        "b, 5, 2, owners of a lease",
        "b, 4, 2, order of k",
        "b, 6, 3, order of k",
        "b, 6, 1 2, repeats",
        "a, 5, 2 2, order of ShardLease"
    })
    void catches(String member, long fencingNumber, String numbers, String complaint) {
        GroupHistory history = new GroupHistory();
        history.processed("a", new ShardLease("s", 5), "1", "k", 1);
        history.checkpointed(new ShardLease("s", 5), "1");
        history.check(List.of("k"), List.of(1));

        Stream.of(numbers.split(" "))
                .forEach(number -> history.processed(
                        member, new ShardLease("s", fencingNumber), number, "k", Integer.parseInt(number)));

        assertThatThrownBy(() -> history.check(List.of("k"), List.of(1, 2))).hasMessageContaining(complaint);
    }
}
