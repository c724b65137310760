package io.sluice.node.leader.topic;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.node.model.topic.DeliveryKind;
import io.sluice.node.model.topic.OutboundDelivery;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class EndpointWindowTest {
    @ParameterizedTest
    @ValueSource(ints = {1, 7, 100, 1_000})
    void keepsTheRate(int rate) {
        EndpointWindow window = new EndpointWindow();
        int sent = 0;
        for (long millis = 1_000; millis < 11_000; millis += 100) {
            while (window.room(rate, millis, 100) > 0) {
                OutboundDelivery delivery = new OutboundDelivery(++sent, DeliveryKind.NOTIFICATION, 0, 0, 1024);
                window.began(delivery, rate);
                window.ended(delivery, true);
                window.recorded(sent);
            }
        }
        assertThat(sent).isBetween(10 * rate - 1, 10 * rate + 1);
    }
}
