package io.sluice.node.edge.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.api.v1.PurgeQueueRequest;
import io.sluice.node.api.access.Caller;
import io.sluice.node.command.CatalogCommand;
import io.sluice.node.command.QueueCommand;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Queues are purged and named again without AWS's pauses where nobody wants them . */
final class PausesTest {
    @ParameterizedTest
    @CsvSource({"true, true, false, false", "false, true, true, false", "true, false, false, true"})
    void areLeftOutAsConfigured(boolean afterPurge, boolean afterDeletion, boolean purgesEarly, boolean createsEarly) {
        FakeRouter router = new FakeRouter();

        try (QueueApi api =
                new QueueApi(Caller.development(QueueApi.ACCOUNT), router, new Pauses(afterPurge, afterDeletion))) {
            String url = api.create("jobs");
            var unused = api.queues.purgeQueue(
                    PurgeQueueRequest.newBuilder().setQueueUrl(url).build());
        }

        assertThat(router.executed(CatalogCommand.Reserve.class))
                .extracting(one -> ((CatalogCommand.Reserve) one.command()).early())
                .containsExactly(createsEarly);
        assertThat(router.executed(QueueCommand.Purge.class))
                .extracting(one -> ((QueueCommand.Purge) one.command()).early())
                .containsExactly(purgesEarly);
    }
}
