package io.sluice.node.leader.item;

import io.sluice.node.cluster.routing.Futures;
import io.sluice.node.command.ItemCommand;
import io.sluice.node.command.ItemQuery;
import io.sluice.node.command.ItemReply;
import io.sluice.node.command.Reply;
import io.sluice.node.leader.Duty;
import io.sluice.node.leader.KindDuties;
import io.sluice.node.leader.LeaderContext;
import io.sluice.node.machine.Effect;
import io.sluice.node.model.item.ItemTable;
import io.sluice.node.model.item.ItemWrite;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Deletes the items whose time to live is over, going round all tables step by step. */
public final class ExpiryDuty implements Duty {
    private static final long TICK_MILLIS = 2_000;

    private final LeaderContext context;
    private volatile CompletableFuture<?> step = CompletableFuture.allOf();
    private volatile String next = "";

    private ExpiryDuty(LeaderContext context) {
        this.context = context;
    }

    public static KindDuties ofItemTablet() {
        return (context, outbox) ->
                context.tablet().equals(ItemTable.TABLET) ? List.of(new ExpiryDuty(context)) : List.of();
    }

    @Override
    public long tickMillis() {
        return TICK_MILLIS;
    }

    @Override
    public void tick() {
        if (step.isDone()) {
            step = CompletableFuture.supplyAsync(this::findExpired, context.executor())
                    .thenCompose(deletes -> Futures.each(deletes, this::propose));
        }
    }

    private List<ItemWrite> findExpired() {
        ItemReply.Expired found = context.read(new ItemQuery.FindExpired(next), ItemReply.Expired.class)
                .orElse(new ItemReply.Expired(List.of(), next));
        next = found.next();
        return found.deletes();
    }

    private CompletableFuture<Reply> propose(ItemWrite delete) {
        return context.propose(new ItemCommand.Write(List.of(delete), false));
    }

    @Override
    public void notice(Effect effect) {}

    @Override
    public void end() {}
}
