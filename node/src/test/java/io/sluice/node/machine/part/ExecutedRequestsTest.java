package io.sluice.node.machine.part;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.node.fixture.MemoryStore;
import io.sluice.node.model.Limits;
import io.sluice.node.model.RequestId;
import io.sluice.node.state.Keys;
import io.sluice.node.state.tablet.ExecutedRequestsRow;
import io.sluice.node.state.tablet.TabletTables;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ExecutedRequestsTest {
    private final MemoryStore store = new MemoryStore();

    /** A source sends its own hashes, and then those that it has inherited. */
    @Test
    void anOlderInheritedRowDoesNotShortenTheTimeOfANewerOne() {
        RequestId id = new RequestId(1, 1);
        ExecutedRequests own = new ExecutedRequests(TabletTables.EXECUTED_REQUESTS);
        ExecutedRequests inherited = new ExecutedRequests(TabletTables.INHERITED_REQUESTS);

        store.write(tx -> {
            own.add(id, 29_000, 29_000);
            own.end(tx, 1, 29_000);
            inherited.append(
                    tx,
                    tx.get(TabletTables.EXECUTED_REQUESTS, new Keys.OfNumber(1)).orElseThrow());
            inherited.append(tx, new ExecutedRequestsRow(1_000, List.of(3L)));
            return true;
        });

        assertThat(inherited.contains(id, 29_000 + Limits.REPLY_KEPT_MILLIS)).isTrue();
    }
}
