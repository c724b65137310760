package io.sluice.node.machine.stream;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.node.command.CatalogCommand;
import io.sluice.node.command.ConsumerCommand;
import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.leader.OneTablet;
import io.sluice.node.model.Limits;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.quota.Quota;
import io.sluice.node.model.stream.Pipe;
import io.sluice.node.state.stream.StreamTables;
import io.sluice.record.v1.PipeHandlerRecord;
import io.sluice.record.v1.PipeRecord;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** How many pipes a cluster and its accounts may have. */
final class PipeLimitsTest {
    private static final ResourceId QUEUE = new ResourceId(1);
    private static final NodeId NODE = new NodeId("n1");
    private static final String TEAM = "111111111111";

    private final OneTablet catalog = new OneTablet();

    @BeforeEach
    void createAQueue() {
        catalog.apply(new CatalogCommand.Form("cluster", "secret", List.of(NODE), 1));
        catalog.apply(new CatalogCommand.ConfirmReplica(new TabletId(1), NODE));
        catalog.apply(new CatalogCommand.Reserve(new ResourceName(ResourceKind.QUEUE, TEAM, "jobs")));
        catalog.apply(new CatalogCommand.Activate(QUEUE));
    }

    @Test
    void aTeamWithLimitedResourcesLeavesTheRestOfTheClusterToOthers() {
        OptionalLong unset = OptionalLong.empty();
        catalog.apply(new CatalogCommand.SetQuota(TEAM, new Quota(unset, OptionalLong.of(10), unset, unset, unset)));

        assertThat(createUntil(RejectionCode.PIPES_QUOTA_REACHED, TEAM)).isEqualTo(200);
        assertThat(createUntil(RejectionCode.LIMIT_REACHED, "222222222222")).isEqualTo(Limits.PIPES_MAX - 200);
    }

    private int createUntil(RejectionCode refusal, String account) {
        for (int created = 0; created <= Limits.PIPES_MAX; created++) {
            PipeRecord stored = PipeRecord.newBuilder()
                    .setAccount(account)
                    .setFromQueue(true)
                    .setStream(QUEUE.value())
                    .setName(account + "-" + created)
                    .setHandler(PipeHandlerRecord.getDefaultInstance())
                    .build();
            Pipe pipe = StreamTables.PIPES.rows().decode(stored.toByteArray());
            if (catalog.apply(new ConsumerCommand.CreatePipe(pipe, List.of())) instanceof Reply.Rejected rejected) {
                assertThat(rejected.code()).isEqualTo(refusal);
                return created;
            }
        }
        throw new AssertionError("no pipe was refused");
    }
}
