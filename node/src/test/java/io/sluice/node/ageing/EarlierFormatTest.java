package io.sluice.node.ageing;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.node.command.Command;
import io.sluice.node.command.Entry;
import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.QueueReply;
import io.sluice.node.command.Reply;
import io.sluice.node.command.TabletCommand;
import io.sluice.node.fixture.MemoryStore;
import io.sluice.node.machine.Machine;
import io.sluice.node.machine.PayloadFilter;
import io.sluice.node.machine.assembly.Machines;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.RequestId;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.queue.DeliveryLimits;
import io.sluice.node.model.queue.Outgoing;
import io.sluice.node.model.queue.Rate;
import io.sluice.node.state.StateDigest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/**
 * A log of release 0.3.0 must give the rows that it gave there, although expiry now takes many spans in a step. The
 * digests are those that the same commands leave on that release.
 */
final class EarlierFormatTest {
    private static final int FORMAT = 10;
    private static final int HASH_OF_DIGESTS = -1190711988;
    private static final List<ResourceId> QUEUES =
            LongStream.rangeClosed(1, 4).mapToObj(ResourceId::new).toList();

    private final MemoryStore store = new MemoryStore();
    private final Machine machine = Machines.create(PayloadFilter.Maker.UNSEALED, FORMAT);
    private final List<String> digests = new ArrayList<>();
    private long nowMillis = 1_700_000_000_000L;
    private long index;

    @Test
    void expiryAndReceivesLeaveTheRowsOfTheRelease() {
        Random random = new Random(1);
        for (ResourceId queue : QUEUES) {
            SortedMap<String, String> attributes = new TreeMap<>();
            attributes.put("FifoQueue", queue.value() > 2 ? "true" : "");
            attributes.put("TraceRetentionPeriod", queue.value() % 2 == 0 ? "60" : "");
            apply(new QueueCommand.Create(queue, "q", attributes, new TreeMap<>()));
        }
        for (int round = 0; round < 3; round++) {
            for (ResourceId queue : QUEUES) {
                setRetention(queue, 345_600);
                limitGroups(queue, random);
                use(queue, random);
                setRetention(queue, 60 + random.nextInt(600));
                for (int step = 0; step < 4; step++) {
                    apply(new TabletCommand.Sweep(queue));
                    digests.add(store.read(view -> StateDigest.of(view, Machines.TABLES, () -> true))
                            .orElseThrow()
                            .sha256());
                }
            }
        }

        assertThat(digests.hashCode()).isEqualTo(HASH_OF_DIGESTS);
    }

    /** For most of an hour, with receives in its first part only. */
    private void use(ResourceId queue, Random random) {
        int consumedUntil = random.nextInt(2_500);
        for (int second = 0; second < 2_500; second++) {
            nowMillis += 600 + random.nextInt(800);
            List<Outgoing> messages = new ArrayList<>();
            for (int count = random.nextInt(3); count >= 0; count--) {
                OptionalLong delay = random.nextInt(8) == 0 ? OptionalLong.of(900_000) : OptionalLong.empty();
                String group = queue.value() > 2 || random.nextInt(8) == 0 ? "g" + random.nextInt(300) : "";
                messages.add(new Outgoing(Bytes.EMPTY, 0, delay, group, index + "-" + count, false));
            }
            apply(new QueueCommand.Send(queue, messages));
            if (second < consumedUntil) {
                var received = (QueueReply.Received) apply(new QueueCommand.Receive(
                        queue, 1 + random.nextInt(3), OptionalLong.of(random.nextInt(3_600_000)), false));
                if (random.nextBoolean()) {
                    apply(new QueueCommand.Delete(queue, received.receipts()));
                }
            }
        }
    }

    private void limitGroups(ResourceId queue, Random random) {
        Optional<Rate> rate =
                random.nextBoolean() ? Optional.of(new Rate(1 + random.nextInt(3), 600)) : Optional.empty();
        var limits = new DeliveryLimits(Optional.empty(), 0, rate, random.nextInt(3));
        apply(new QueueCommand.SetDelivery(queue, Optional.empty(), Optional.of(limits)));
    }

    private void setRetention(ResourceId queue, int seconds) {
        apply(new QueueCommand.Configure(
                queue, new TreeMap<>(Map.of("MessageRetentionPeriod", Integer.toString(seconds)))));
    }

    private Reply apply(Command command) {
        index++;
        Entry entry = new Entry(nowMillis, List.of(new Entry.Item(new RequestId(1, index), command)));
        return store.write(tx -> machine.apply(tx, 1, index, entry)).replies().get(0);
    }
}
