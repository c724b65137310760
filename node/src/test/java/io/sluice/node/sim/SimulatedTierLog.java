package io.sluice.node.sim;

import io.sluice.node.command.Command;
import io.sluice.node.command.Query;
import io.sluice.node.command.Reply;
import io.sluice.node.command.StreamQuery;
import io.sluice.node.leader.stream.tier.TabletTier;
import io.sluice.node.model.TabletId;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** A simulated tablet, as the steps of tiering see it. */
final class SimulatedTierLog implements TabletTier.Log {
    /** The queries for which a real leader waits for a round of heartbeats. */
    final List<Query> confirmedQueries = new ArrayList<>();

    /** Called before and after each command; throws to cut a step off. */
    Consumer<Command> aroundCommands = command -> {};

    private final SimulatedRouter router;
    private final TabletId tablet;

    SimulatedTierLog(SimulatedRouter router, TabletId tablet) {
        this.router = router;
        this.tablet = tablet;
    }

    @Override
    public Reply query(Query query) {
        confirmedQueries.add(query);
        return router.await(router.query(tablet, query, 0));
    }

    @Override
    public Reply readReplica(StreamQuery.Read read) {
        return router.await(router.query(tablet, read, 0));
    }

    @Override
    public Reply execute(Command command) {
        aroundCommands.accept(command);
        Reply reply = router.await(router.send(tablet, command));
        aroundCommands.accept(command);
        return reply;
    }

    @Override
    public long millis() {
        return router.tasks.nowMillis();
    }
}
