package io.sluice.node.machine.catalog;

import io.sluice.node.command.OutboxMessage;
import io.sluice.node.command.TabletCommand;
import io.sluice.node.machine.ApplyContext;
import io.sluice.node.machine.OutboxRules;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.TabletId;
import io.sluice.node.state.EmptyRow;
import io.sluice.node.state.Keys;
import io.sluice.node.state.Tx;
import io.sluice.node.state.catalog.CatalogTables;
import io.sluice.node.state.catalog.ResourceRow;
import io.sluice.node.state.catalog.SourceLinkRow;
import java.util.Optional;

/**
 * Receives what other tablets tell the catalog: where the dead letters of their resources go, and which moves are
 * active. Messages about a resource come from its own tablet and in order, so the last one is current.
 */
public final class CatalogInbox implements OutboxRules {
    @Override
    public boolean arrive(OutboxMessage message, TabletId from, ApplyContext context) {
        if (message instanceof OutboxMessage.Moving moving) {
            context.tx()
                    .get(CatalogTables.RESOURCES, new Keys.OfResource(moving.queue()))
                    .filter(row -> row.state() != ResourceRow.State.RETIRED)
                    .ifPresent(row -> ActiveMoves.told(row.name(), moving.active(), context));
            return true;
        }
        if (!(message instanceof OutboxMessage.Link link)) {
            return false;
        }
        Optional<ResourceRow> source = context.tx()
                .get(CatalogTables.RESOURCES, new Keys.OfResource(link.source()))
                .filter(row -> row.state() != ResourceRow.State.RETIRED);
        // Ignore resources that were deleted in the meantime.
        source.ifPresent(row -> {
            unlink(context.tx(), link.source());
            context.tx()
                    .get(CatalogTables.RESOURCES, new Keys.OfResource(link.target()))
                    .ifPresent(target -> link(context.tx(), link.source(), row, target));
        });
        return true;
    }

    @Override
    public void redirected(OutboxMessage message, TabletCommand.Replacement replacement, ApplyContext context) {
        // The catalog sends no outbox messages.
    }

    @Override
    public void settled(OutboxMessage message, boolean refused, ApplyContext context) {
        // The catalog sends no outbox messages.
    }

    /** Removes the link from a resource to its dead-letter queue. */
    static void unlink(Tx tx, ResourceId source) {
        Keys.OfResource key = new Keys.OfResource(source);
        tx.get(CatalogTables.SOURCE_LINKS, key).ifPresent(link -> {
            tx.delete(CatalogTables.SOURCE_LINKS, key);
            tx.delete(CatalogTables.SOURCES, new Keys.Text(link.sourceKey()));
        });
    }

    /** Links by the target's name, as redrive policies do, and not by its id: another resource may get that name. */
    private static void link(Tx tx, ResourceId source, ResourceRow row, ResourceRow target) {
        Keys.Text key = CatalogTables.sourceKey(target.name(), row.name());
        tx.put(CatalogTables.SOURCE_LINKS, new Keys.OfResource(source), new SourceLinkRow(key.value()));
        tx.put(CatalogTables.SOURCES, key, EmptyRow.MARK);
    }
}
