package io.sluice.cluster.clients;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("verify")
final class DeliveriesTest {
    @Test
    void aLossADuplicateAndAWrongOrderAreCaught() {
        check("a1", "a2");
        assertThatThrownBy(() -> check("a1")).isInstanceOf(AssertionError.class);
        assertThatThrownBy(() -> check("a1", "a2", "a2")).isInstanceOf(AssertionError.class);
        assertThatThrownBy(() -> check("a2", "a1")).isInstanceOf(AssertionError.class);
    }

    private static void check(String... texts) {
        Deliveries got = new Deliveries();
        for (int id = 0; id < texts.length; id++) {
            for (String source : List.of("queue", "topic", "stream")) {
                got.add(source, Integer.toString(id), texts[id]);
            }
        }
        got.check("planted", List.of("a1", "a2"));
    }
}
