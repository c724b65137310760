package io.sluice.client.bench.fanout;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The verification of topics and streams catches each planted fault. */
@Tag("ci")
final class FanoutLoadTest {
    @ParameterizedTest
    @ValueSource(strings = {"none", "lost", "duplicated", "reordered", "corrupted"})
    void countsAPlantedFault(String fault) throws InterruptedException {
        try (FanoutLoad load =
                FanoutLoad.start(new FaultyTarget(fault), new FanoutOptions(2, 3, 64, 300, 0, 1, 1, true))) {
            FanoutResult result = load.await(line -> {});
            assertThat(result.isClean()).isEqualTo(fault.equals("none"));
            result.faults().forEach((name, count) -> assertThat(count).as(name).isEqualTo(name.equals(fault) ? 1 : 0));
        }
    }

    /** Damages the first batch of the first sender on its way to the second reader. */
    private static final class FaultyTarget implements FanoutTarget {
        private final String fault;
        private Sink sink = (reader, partition, bodies, redelivered) -> {};

        FaultyTarget(String fault) {
            this.fault = fault;
        }

        @Override
        public int readers() {
            return 2;
        }

        @Override
        public int lagMax() {
            return 100;
        }

        @Override
        public void send(int sender, long first, List<byte[]> bodies) {
            List<String> texts = new ArrayList<>();
            bodies.forEach(body -> texts.add(new String(body, StandardCharsets.UTF_8)));
            sink.accept(0, 0, texts, index -> false);
            sink.accept(0, 0, texts, index -> true);
            switch (sender == 0 && first == 0 ? fault : "none") {
                case "lost" -> texts.remove(0);
                case "duplicated" -> texts.add(texts.get(0));
                case "reordered" -> Collections.swap(texts, 0, 1);
                case "corrupted" -> texts.add(texts.get(0) + "x");
                default -> {}
            }
            sink.accept(1, 0, texts, index -> false);
        }

        @Override
        public List<Runnable> pollers(Sink given) {
            sink = given;
            return List.of();
        }

        @Override
        public void close() {}
    }
}
