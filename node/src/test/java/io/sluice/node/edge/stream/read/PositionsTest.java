package io.sluice.node.edge.stream.read;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.sluice.node.api.stream.SequenceNumber;
import io.sluice.node.model.Epochs;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.ResourceName;
import java.util.Random;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Test;

/** The texts that name records and positions. */
final class PositionsTest {
    private static final ResourceName STREAM = new ResourceName(ResourceKind.STREAM, "000000000000", "s".repeat(128));

    private final Random random = new Random(1);

    @Test
    void sequenceNumbersRiseAndNameTheirRecord() {
        for (int i = 0; i < 2_000; i++) {
            SequenceNumber number = new SequenceNumber(new ResourceId(large()), random.nextInt(1_000), large());
            LongFunction<ByteString> writer = SequenceNumber.writer(number.stream(), number.shard(), Epochs.NONE);
            String text = writer.apply(number.number()).toStringUtf8();
            assertThat(text)
                    .hasSize(56)
                    .isEqualTo(number.text())
                    .isLessThan(writer.apply(number.number() + 1).toStringUtf8());
            assertThat(SequenceNumber.parse(text)).contains(number);
            assertThat(SequenceNumber.parse(text.substring(1))).isEmpty();
        }
    }

    @Test
    void anIteratorSurvivesItsTextButNoDamage() {
        for (int i = 0; i < 2_000; i++) {
            ShardIterator iterator = new ShardIterator(
                    STREAM,
                    new ResourceId(large()),
                    random.nextInt(1_000),
                    large(),
                    1_700_000_000_000L,
                    random.nextInt(2) * 180_000_000L);
            char[] damaged = iterator.text().toCharArray();
            int at = random.nextInt(damaged.length);
            damaged[at] = damaged[at] == 'A' ? 'B' : 'A';
            assertThat(iterator.text()).hasSizeLessThanOrEqualTo(512);
            assertThat(ShardIterator.parse('"' + iterator.text() + '"')).isEqualTo(iterator);
            assertThatThrownBy(() -> ShardIterator.parse(new String(damaged))).hasMessage("Invalid ShardIterator.");
        }
    }

    @Test
    void anIteratorLastsFiveMinutes() {
        ShardIterator iterator = new ShardIterator(STREAM, new ResourceId(1), 0, 1, 0, 0);
        iterator.requireValid(300_000);
        assertThatThrownBy(() -> iterator.requireValid(300_001))
                .hasMessageContaining("created at time Thu Jan 01 00:00:00 UTC 1970");
        assertThat(iterator.at(1, 0)).isNotEqualTo(iterator);
    }

    private long large() {
        return random.nextLong() >>> random.nextInt(6, 64);
    }
}
