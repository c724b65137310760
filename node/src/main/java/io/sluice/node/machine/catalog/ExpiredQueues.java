package io.sluice.node.machine.catalog;

import io.sluice.node.command.CatalogCommand;
import io.sluice.node.command.CatalogQuery;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.command.OutboxMessage;
import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.command.TabletCommand;
import io.sluice.node.machine.ApplyContext;
import io.sluice.node.machine.KindRules;
import io.sluice.node.machine.OutboxRules;
import io.sluice.node.model.Limits;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.expiry.ExpiredQueue;
import io.sluice.node.state.Keys;
import io.sluice.node.state.Tx;
import io.sluice.node.state.View;
import io.sluice.node.state.catalog.CatalogTables;
import io.sluice.node.state.catalog.ExpiredRow;
import java.util.ArrayList;
import java.util.List;

/**
 * What the catalog does when a queue has expired (ADR 0043): it retires the queue, and lists it until its subscriptions
 * have ended. Subscriptions name a queue by its name. So that name is held meanwhile, or a new queue could subscribe
 * and lose its subscription. The hold runs out, because a topic's tablet can be down for long. A new queue then takes
 * the name off the list, and inherits the subscriptions that are left.
 */
public final class ExpiredQueues implements OutboxRules {
    private static final Reply NOT_LISTED = new Reply.Rejected(RejectionCode.RESOURCE_MISSING);
    private static final Keys.Text END = new Keys.Text("\u007f");

    private final KindRules catalog;

    public ExpiredQueues(KindRules catalog) {
        this.catalog = catalog;
    }

    @Override
    public boolean arrive(OutboxMessage message, TabletId from, ApplyContext context) {
        if (!(message instanceof OutboxMessage.Expired expired)) {
            return false;
        }
        context.tx()
                .get(CatalogTables.RESOURCES, new Keys.OfResource(expired.queue()))
                .ifPresent(row -> retire(
                        new ExpiredQueue(
                                expired.queue(),
                                row.name().account(),
                                row.name().name()),
                        context));
        return true;
    }

    /** The end of a relocation, a restore or a user may have retired it first, and a new queue may have its name. */
    private void retire(ExpiredQueue expired, ApplyContext context) {
        Tx tx = context.tx();
        catalog.apply(new CatalogCommand.Retire(expired.queue()), context);
        if (tx.get(CatalogTables.NAMES, key(expired))
                .filter(name -> name.blockedUntilMillis() == 0)
                .isEmpty()) {
            // AWS's block of a minute would stop a consumer that starts again.
            tx.delete(CatalogTables.NAMES, key(expired));
            hold(expired, context);
        }
    }

    @Override
    public void redirected(OutboxMessage message, TabletCommand.Replacement replacement, ApplyContext context) {
        // The catalog refuses no such message.
    }

    @Override
    public void settled(OutboxMessage message, boolean refused, ApplyContext context) {
        // The queue's tablet has nothing left to do.
    }

    static Reply holdAgain(ExpiredQueue expired, ApplyContext context) {
        if (!isListed(expired, context.tx())) {
            return NOT_LISTED;
        }
        hold(expired, context);
        return Reply.Done.DONE;
    }

    static Reply end(ExpiredQueue expired, Tx tx) {
        if (!isListed(expired, tx)) {
            return NOT_LISTED;
        }
        tx.delete(CatalogTables.EXPIRED, key(expired));
        return Reply.Done.DONE;
    }

    static boolean isHeld(Keys.Text nameKey, ApplyContext context) {
        return context.tx()
                .get(CatalogTables.EXPIRED, nameKey)
                .filter(row -> row.heldUntilMillis() > context.nowMillis())
                .isPresent();
    }

    /** A new resource has this name now. */
    static void taken(Keys.Text nameKey, Tx tx) {
        if (tx.get(CatalogTables.EXPIRED, nameKey).isPresent()) {
            tx.delete(CatalogTables.EXPIRED, nameKey);
        }
    }

    static Reply list(CatalogQuery.ListExpired query, View view) {
        List<ExpiredQueue> queues = new ArrayList<>();
        Keys.Text from =
                new Keys.Text(query.after().map(last -> key(last).value() + " ").orElse(""));
        view.scan(
                CatalogTables.EXPIRED,
                from,
                END,
                (key, row) -> queues.add(row.expired()) && queues.size() < query.countMax());
        return new CatalogReply.Expired(queues);
    }

    private static void hold(ExpiredQueue expired, ApplyContext context) {
        context.tx()
                .put(
                        CatalogTables.EXPIRED,
                        key(expired),
                        new ExpiredRow(expired, context.nowMillis() + Limits.EXPIRED_NAME_HELD_MILLIS));
    }

    private static boolean isListed(ExpiredQueue expired, View view) {
        return view.get(CatalogTables.EXPIRED, key(expired))
                .filter(row -> row.expired().equals(expired))
                .isPresent();
    }

    private static Keys.Text key(ExpiredQueue expired) {
        return CatalogTables.nameKey(expired.resourceName());
    }
}
