package io.sluice.node.sim;

import io.sluice.node.cluster.routing.Futures;
import io.sluice.node.command.ConsumerCommand;
import io.sluice.node.command.ConsumerQuery;
import io.sluice.node.command.ConsumerReply;
import io.sluice.node.command.Reply;
import io.sluice.node.model.TabletId;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** Does for the members of consumer groups what the catalog's leader does: answers them, and removes silent ones. */
final class SimulatedHeartbeats {
    private static final long SILENCE_MILLIS_MAX = 2_250;

    private final SimulatedRouter router;
    private final Map<Long, ConsumerCommand.Join> joins = new TreeMap<>();
    private final Map<Long, Long> heardMillis = new TreeMap<>();

    SimulatedHeartbeats(SimulatedRouter router) {
        this.router = router;
    }

    void joined(ConsumerCommand.Join join) {
        joins.put(join.member().id(), join);
        heardMillis.put(join.member().id(), router.tasks.nowMillis());
    }

    CompletableFuture<Reply> answer(ConsumerCommand.Heartbeat beat) {
        beat.members().forEach(member -> heardMillis.replace(member, router.tasks.nowMillis()));
        return Futures.map(beat.members(), this::version).thenApply(ConsumerReply.Versions::new);
    }

    private CompletableFuture<Long> version(long member) {
        ConsumerCommand.Join join = Objects.requireNonNull(joins.get(member));
        return router.query(TabletId.CATALOG, new ConsumerQuery.Assignment(join.stream(), join.group(), member), 0)
                .thenApply(reply -> reply instanceof ConsumerReply.Described found
                                && !found.group().members().isEmpty()
                        ? found.group().version()
                        : 0L);
    }

    void removeSilentMembers() {
        for (long member : List.copyOf(heardMillis.keySet())) {
            if (router.tasks.nowMillis() - heardMillis.getOrDefault(member, 0L) > SILENCE_MILLIS_MAX) {
                heardMillis.remove(member);
                ConsumerCommand.Join join = Objects.requireNonNull(joins.get(member));
                var unused =
                        router.send(TabletId.CATALOG, new ConsumerCommand.Leave(join.stream(), join.group(), member));
            }
        }
    }
}
