package io.sluice.node.storage.buffer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.Lists;
import java.util.ConcurrentModificationException;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ChunkedMapTest {
    private static final int KEYS = 20 * ChunkedMap.CHUNK_MAX;

    private final ChunkedMap<Integer, Integer> map = new ChunkedMap<>();

    /** Runs of one operation go up or down the keys in steps, as the commands of queues do. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void behavesLikeATreeMap(long seed) {
        Random random = new Random(seed);
        TreeMap<Integer, Integer> model = new TreeMap<>();
        for (int run = 0; run < 600; run++) {
            int operation = random.nextInt(3);
            int step = List.of(1, 1, 1, -1, 2, 37).get(random.nextInt(6));
            int key = random.nextInt(KEYS);
            for (int left = random.nextInt(random.nextBoolean() ? 5 : KEYS); left >= 0; left--) {
                key = Math.floorMod(key + step, KEYS);
                switch (operation) {
                    case 0 -> assertThat(map.putIfAbsent(key, run)).isEqualTo(model.putIfAbsent(key, run));
                    case 1 -> assertThat(map.remove(key)).isEqualTo(model.remove(key));
                    default -> assertThat(map.get(key)).isEqualTo(model.get(key));
                }
            }
            int to = key + random.nextInt(KEYS);
            assertThat(Lists.newArrayList(map.iterator(key, to)))
                    .isEqualTo(List.copyOf(model.subMap(key, to).entrySet()));
            assertThat(Lists.newArrayList(map.entries())).isEqualTo(List.copyOf(model.entrySet()));
            assertThat(map.isEmpty()).isEqualTo(model.isEmpty());
        }
    }

    @Test
    void aCopyDoesNotFollowItsOriginal() {
        map.putIfAbsent(1, 10);
        ChunkedMap<Integer, Integer> copy = map.copy(value -> value + 1);

        map.remove(1);
        map.putIfAbsent(2, 20);

        assertThat(copy.get(1)).isEqualTo(11);
        assertThat(copy.get(2)).isNull();
    }

    @Test
    void anIteratorFailsAfterAChange() {
        map.putIfAbsent(1, 10);
        var entries = map.iterator(0, 5);

        map.putIfAbsent(2, 20);

        assertThatThrownBy(entries::hasNext).isInstanceOf(ConcurrentModificationException.class);
    }
}
