package io.sluice.node.storage.buffer;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.node.state.Keys;
import io.sluice.node.state.RowCodec;
import io.sluice.node.state.Table;
import io.sluice.node.state.TableId;
import java.util.BitSet;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The cleared ranges of a layer, against a set of keys. */
final class LayerTest {
    private static final int KEYS = 200;

    private final Layer<Keys.OfNumber, Long> layer =
            new Layer<>(new Table<>(TableId.INBOX, Keys.NUMBER, RowCodec.NUMBER));

    private void clear(int from, int to) {
        layer.clear(new Keys.OfNumber(from), new Keys.OfNumber(to));
    }

    @Test
    void neighbouringRangesBecomeOne() {
        for (int span = 0; span < 7_200; span++) {
            clear(300 * span, 300 * (span + 1));
        }

        assertThat(layer.cleared()).containsExactly(new KeyRange<>(new Keys.OfNumber(0), new Keys.OfNumber(2_160_000)));
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void hidesExactlyTheClearedKeysWithTheFewestRanges(long seed) {
        Random random = new Random(seed);
        BitSet cleared = new BitSet();
        for (int step = 0; step < 40; step++) {
            int from = random.nextInt(KEYS);
            int to = from + 1 + random.nextInt(step % 10 == 0 ? 40 : 5);
            clear(from, to);
            cleared.set(from, to);

            for (int key = 0; key < 2 * KEYS; key++) {
                assertThat(layer.find(new Keys.OfNumber(key)) != null)
                        .as("key %d", key)
                        .isEqualTo(cleared.get(key));
            }
            assertThat(layer.clearedCount())
                    .isEqualTo(cleared.stream()
                            .filter(key -> !cleared.get(key + 1))
                            .count());
        }
    }
}
