package io.sluice.node.raft.propose;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.node.command.Command;
import io.sluice.node.command.Entry;
import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.QueueReply;
import io.sluice.node.command.Reply;
import io.sluice.node.fixture.MemoryStore;
import io.sluice.node.machine.Machine;
import io.sluice.node.machine.assembly.Machines;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.RequestId;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.queue.Outgoing;
import java.util.List;
import java.util.OptionalLong;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LogClockTest {
    private static final long START = 1_700_000_000_000L;
    private static final long HOUR = 3_600_000;
    private static final ResourceId QUEUE = new ResourceId(1);

    private long aheadMillis;
    private long steadyMillis;
    private final LogClock clock = new LogClock(() -> START + steadyMillis + aheadMillis, () -> steadyMillis);

    private final MemoryStore store = new MemoryStore();
    private final Machine machine = Machines.create();
    private long index;

    private Reply apply(Command command) {
        Entry entry = new Entry(clock.stamp(), List.of(new Entry.Item(RequestId.NONE, command)));
        return store.write(tx -> machine.apply(tx, 1, ++index, entry)).replies().get(0);
    }

    private int receive() {
        Reply reply = apply(new QueueCommand.Receive(QUEUE, 1, OptionalLong.of(30_000), false));
        return ((QueueReply.Received) reply).messages().size();
    }

    @Test
    void leasesEndAfterClocksThatWereAheadAreCorrected() {
        store.read(view -> {
            machine.open(view);
            return true;
        });
        aheadMillis = HOUR;
        apply(new QueueCommand.Create(QUEUE, "q", new TreeMap<>(), new TreeMap<>()));
        apply(new QueueCommand.Send(QUEUE, List.of(new Outgoing(Bytes.EMPTY, 0, OptionalLong.empty()))));
        assertThat(receive()).isOne();

        aheadMillis = 0;
        steadyMillis += 29_999;
        assertThat(receive()).as("not early").isZero();
        steadyMillis += 10_002;
        assertThat(receive()).as("a third later at most").isOne();
    }

    @Test
    void isTheClockAgainWhenItsLeadIsUsedUp() {
        aheadMillis = HOUR;
        long stamp = clock.stamp();
        aheadMillis = 0;

        assertThat(clock.stamp()).isEqualTo(stamp);
        assertThat(clock.aheadMillis()).isEqualTo(HOUR);
        steadyMillis += 2 * HOUR;
        assertThat(clock.aheadMillis()).isEqualTo(HOUR / 2);
        steadyMillis += 2 * HOUR;
        assertThat(clock.aheadMillis()).isZero();
        assertThat(clock.millis()).isEqualTo(START + 4 * HOUR);
    }

    @Test
    void isOnlyAheadByWhatIsInTheLog() {
        clock.reached(START);
        steadyMillis = HOUR;
        aheadMillis = HOUR;
        assertThat(clock.millis()).isEqualTo(START + 2 * HOUR);

        aheadMillis = 0;

        assertThat(clock.millis()).isEqualTo(START + HOUR);
    }

    @Test
    void goesOnFromTheEntriesOfAnotherLeaderThatWasAhead() {
        clock.reached(START + HOUR);

        assertThat(clock.stamp()).isEqualTo(START + HOUR);
        steadyMillis += 4_000;
        assertThat(clock.stamp()).isEqualTo(START + HOUR + 3_000);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void neverGoesBackAndNeverStandsStill(long seed) {
        Random random = new Random(seed);
        long before = clock.stamp();
        for (int i = 0; i < 20_000; i++) {
            if (random.nextInt(200) == 0) {
                aheadMillis = random.nextLong(-HOUR, HOUR);
            }
            long passedMillis = random.nextInt(20);
            steadyMillis += passedMillis;
            long stamp = clock.stamp();
            // Whole milliseconds are stamped, so one may be short at a time.
            assertThat(stamp).isGreaterThanOrEqualTo(before + Math.max(0, passedMillis * 3 / 4 - 1));
            assertThat(stamp).isGreaterThanOrEqualTo(START + steadyMillis + aheadMillis);
            before = stamp;
        }
    }
}
