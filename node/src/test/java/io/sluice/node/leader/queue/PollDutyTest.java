package io.sluice.node.leader.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.node.cluster.peer.ForwardedCommand;
import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.QueueReply;
import io.sluice.node.leader.Duty;
import io.sluice.node.leader.OneTablet;
import io.sluice.node.machine.Effect;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.RequestId;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.queue.Outgoing;
import io.sluice.node.model.queue.ThrottleReason;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A new leader serves the polls of a paused queue while it still reads the levels of all its queues. */
final class PollDutyTest {
    private static final TabletId TABLET = new TabletId(1);
    private static final ResourceId JOBS = new ResourceId(1);

    private final OneTablet tablet = new OneTablet();
    private final Duty duty = OneTablet.duties(
                    new QueueDuties(
                            queue -> Optional.empty(),
                            () -> {},
                            CompletableFuture.completedFuture(QueuePermissions.UNCHECKED)),
                    tablet.context(TABLET, Runnable::run))
            .get(1);

    @BeforeEach
    void pauseAQueueWithOneMessage() {
        tablet.apply(new QueueCommand.Create(JOBS, "jobs", new TreeMap<>(), new TreeMap<>(), Optional.empty()));
        tablet.apply(new QueueCommand.Send(JOBS, List.of(new Outgoing(Bytes.EMPTY, 1, OptionalLong.empty()))));
        tablet.apply(new QueueCommand.SetDelivery(JOBS, Optional.of(true), Optional.empty()));
        tablet.ear = duty::notice;
    }

    @Test
    void anEarlyPollDoesNotKeepTheReasonFromLaterOnes() {
        assertThat(receive().count()).isZero();

        tablet.hints(TABLET).forEach(duty::recover);

        assertThat(receive().reason()).isEqualTo(ThrottleReason.PAUSED);
    }

    @Test
    void aLevelThatWasReadDoesNotReplaceANewerOne() {
        assertThat(receive().count()).isZero();
        List<Effect> whilePaused = tablet.hints(TABLET);
        tablet.apply(new QueueCommand.SetDelivery(JOBS, Optional.of(false), Optional.empty()));

        whilePaused.forEach(duty::recover);

        assertThat(receive().count()).isOne();
    }

    private QueueReply.Received receive() {
        var command = new QueueCommand.Receive(JOBS, 1, OptionalLong.empty(), false);
        var call = new ForwardedCommand(RequestId.NONE, command, Bytes.EMPTY, 0, OptionalLong.of(0));
        return (QueueReply.Received) duty.serve(call).orElseThrow().join();
    }
}
