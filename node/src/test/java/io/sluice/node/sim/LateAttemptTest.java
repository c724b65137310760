package io.sluice.node.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.node.command.Entry;
import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.command.TabletCommand;
import io.sluice.node.fixture.AllRows;
import io.sluice.node.machine.Machine;
import io.sluice.node.machine.assembly.Machines;
import io.sluice.node.model.RequestId;
import io.sluice.node.state.TableId;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A request takes effect once, or is refused. */
final class LateAttemptTest {
    private static final Reply EXPIRED = new Reply.Rejected(RejectionCode.REQUEST_ID_EXPIRED);
    private static final RequestId GENERATED = new RequestId(1, 1, 7, true);
    private static final RequestId CHOSEN = new RequestId(2, 1, 7, false);

    private final MemoryReplicaStore store = new MemoryReplicaStore();
    private Machine machine = Machines.create();
    private long index;
    private long millis;

    @Test
    void otherContentIsRefusedAndARetryIsNot() {
        apply(GENERATED);
        restart();
        assertThat(apply(new RequestId(1, 1, 8, true))).isEqualTo(new Reply.Rejected(RejectionCode.REQUEST_ID_REUSED));
        assertThat(apply(GENERATED)).isEqualTo(Reply.Done.DONE);
        assertThat(apply(new RequestId(GENERATED.client(), GENERATED.call())))
                .as("through a node that is behind")
                .isEqualTo(Reply.Done.DONE);
        assertThat(apply(new RequestId(1, 1, (5L << 32) + 8, true)))
                .as("under another key")
                .isEqualTo(Reply.Done.DONE);
    }

    @Test
    void aLateAttemptIsRefusedButAChosenIdCanBeUsedAgain() {
        apply(GENERATED, CHOSEN);
        pass(135_000);
        restart();
        assertThat(apply(GENERATED)).isEqualTo(EXPIRED);
        assertThat(apply(CHOSEN)).isEqualTo(Reply.Done.DONE);

        pass(3_600_000);
        assertThat(store.read(AllRows::counts)).doesNotContainKeys(TableId.EXECUTED_REQUESTS, TableId.REPLIES);
    }

    @Test
    void aHighRateDoesNotShortenTheMemory() {
        apply(GENERATED, CHOSEN);
        for (int entry = 0; entry < 600; entry++) {
            long client = 10L + entry;
            millis += 100;
            assertThat(apply(IntStream.range(0, 1_000)
                            .mapToObj(call -> new RequestId(client, call, 7, true))
                            .toArray(RequestId[]::new)))
                    .isEqualTo(Reply.Done.DONE);
        }
        restart();
        assertThat(apply(GENERATED)).isEqualTo(EXPIRED);
        assertThat(apply(CHOSEN)).isEqualTo(EXPIRED);
    }

    private void pass(long more) {
        millis += more;
        apply(RequestId.NONE);
    }

    private void restart() {
        machine = Machines.create();
        store.read(view -> {
            machine.open(view);
            return true;
        });
    }

    private Reply apply(RequestId... ids) {
        Entry entry = new Entry(
                millis,
                Stream.of(ids)
                        .map(id -> new Entry.Item(id, new TabletCommand.NoOp()))
                        .toList());
        return store.write(tx -> machine.apply(tx, 1, ++index, entry)).replies().get(0);
    }
}
