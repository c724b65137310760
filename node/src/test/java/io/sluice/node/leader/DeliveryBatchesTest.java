package io.sluice.node.leader;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.node.model.Bytes;
import io.sluice.node.model.DeliveryItem;
import io.sluice.node.model.Limits;
import io.sluice.node.model.ResourceId;
import java.util.List;
import org.junit.jupiter.api.Test;

final class DeliveryBatchesTest {
    private static final List<DeliveryItem> MESSAGE = List.of(new DeliveryItem(1, new Bytes(new byte[1024]), ""));

    @Test
    void subscribersOfAMessageShareACommandUpToTheLimit() {
        assertThat(targetsPerCommand(DeliveryBatches.TARGETS_MAX, 200)).containsExactly(DeliveryBatches.TARGETS_MAX);
        assertThat(targetsPerCommand(DeliveryBatches.TARGETS_MAX + 1, 200))
                .containsExactly(DeliveryBatches.TARGETS_MAX, 1);
    }

    @Test
    void whatEachSubscriberAddsCountsTowardsTheSizeOfACommand() {
        assertThat(targetsPerCommand(25, Limits.COMBINED_BYTES_MAX / 10)).containsExactly(10, 10, 5);
    }

    private static List<Integer> targetsPerCommand(int subscribers, int suffixBytes) {
        DeliveryBatches batches = new DeliveryBatches(new ResourceId(1));
        for (int i = 1; i <= subscribers; i++) {
            batches.add(new ResourceId(2), i, new Bytes(new byte[suffixBytes]), true, MESSAGE);
        }
        return batches.finish().stream().map(batch -> batch.targets().size()).toList();
    }
}
