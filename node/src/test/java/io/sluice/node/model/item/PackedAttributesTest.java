package io.sluice.node.model.item;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

final class PackedAttributesTest {
    @Test
    void behavesLikeTheMapThatItWasMadeOf() {
        Random random = new Random(1);
        for (int size = 0; size < 60; size++) {
            SortedMap<String, String> plain = new TreeMap<>();
            while (plain.size() < size) {
                plain.put(text(random), text(random));
            }

            PackedAttributes packed = PackedAttributes.of(plain);

            assertThat(List.copyOf(packed.entrySet())).isEqualTo(List.copyOf(plain.entrySet()));
            assertThat(packed.hashCode()).isEqualTo(plain.hashCode());
            for (int i = 0; i < 200; i++) {
                String name = text(random);
                assertThat(packed.get(name)).isEqualTo(plain.get(name));
            }
        }
    }

    private static String text(Random random) {
        return random.ints(random.nextInt(4), 0, 4)
                .mapToObj(List.of("a", "b", "\u20ac", "\ud83d\ude00")::get)
                .collect(Collectors.joining());
    }
}
