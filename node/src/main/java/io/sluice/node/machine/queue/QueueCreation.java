package io.sluice.node.machine.queue;

import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.machine.ApplyContext;
import io.sluice.node.machine.queue.departure.DeadLetters;
import io.sluice.node.machine.queue.fifo.FifoLedger;
import io.sluice.node.machine.queue.fifo.FifoRules;
import io.sluice.node.machine.queue.ledger.FifoAttributes;
import io.sluice.node.machine.queue.ledger.QueueLedger;
import io.sluice.node.machine.queue.ledger.Traces;
import io.sluice.node.state.Keys;
import io.sluice.node.state.queue.QueueSettingsRow;
import io.sluice.node.state.queue.QueueStateRow;
import io.sluice.node.state.queue.QueueTables;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Creates queues and changes their attributes. */
final class QueueCreation {
    private QueueCreation() {}

    static Reply create(QueueCommand.Create command, ApplyContext context) {
        Keys.OfResource key = new Keys.OfResource(command.queue());
        SortedMap<String, String> attributes = QueueAttributes.applied(new TreeMap<>(), command.attributes());
        Optional<String> invalid =
                QueueAttributes.firstInvalid(command.attributes()).or(() -> FifoAttributes.firstInvalid(attributes));
        if (invalid.isPresent()) {
            return new Reply.Rejected(RejectionCode.ATTRIBUTE_INVALID, invalid.get());
        }
        Optional<QueueSettingsRow> existing = context.tx().get(QueueTables.SETTINGS, key);
        if (existing.isPresent()) {
            return QueueAttributes.firstDifference(existing.get().attributes(), command.attributes())
                    .<Reply>map(name -> new Reply.Rejected(RejectionCode.ATTRIBUTES_DIFFER, name))
                    .orElseGet(() -> QueueExpiry.use(command.queue(), context));
        }
        if (command.existing()) {
            return new Reply.Rejected(RejectionCode.RESOURCE_MISSING);
        }
        context.tx()
                .put(
                        QueueTables.SETTINGS,
                        key,
                        new QueueSettingsRow(
                                command.name(), attributes, command.tags(), context.nowMillis(), context.nowMillis()));
        context.tx().put(QueueTables.STATES, key, QueueStateRow.EMPTY);
        QueueLedger.of(context, command.queue())
                .ifPresent(ledger -> QueueExpiry.report(ledger, context.tx(), context::idle));
        DeadLetters.configure(command.queue(), command.attributes(), command.redrive(), context);
        return Reply.Done.DONE;
    }

    static Reply configure(QueueCommand.Configure command, ApplyContext context) {
        Keys.OfResource key = new Keys.OfResource(command.queue());
        Optional<QueueSettingsRow> row = context.tx().get(QueueTables.SETTINGS, key);
        if (row.isEmpty()) {
            return new Reply.Rejected(RejectionCode.RESOURCE_MISSING, "");
        }
        SortedMap<String, String> stored = row.get().attributes();
        SortedMap<String, String> changed = QueueAttributes.applied(stored, command.attributes());
        Optional<String> invalid = QueueAttributes.firstInvalid(command.attributes())
                .or(() -> FifoAttributes.firstInvalid(stored, changed));
        if (invalid.isPresent()) {
            return new Reply.Rejected(RejectionCode.ATTRIBUTE_INVALID, invalid.get());
        }
        QueueLedger.of(context, command.queue())
                .filter(ledger -> ledger.settings().isFifo())
                .ifPresent(ledger -> FifoRules.beforeChange(ledger, context));
        context.tx()
                .put(
                        QueueTables.SETTINGS,
                        key,
                        new QueueSettingsRow(
                                row.get().name(),
                                changed,
                                row.get().tags(),
                                row.get().createdMillis(),
                                context.nowMillis()));
        DeadLetters.configure(command.queue(), command.attributes(), command.redrive(), context);
        // Read the ledger again, so that the level reflects the new settings.
        QueueLedger.of(context, command.queue()).ifPresent(ledger -> {
            context.level(FifoLedger.levelOf(context.tx(), ledger, context.nowMillis()));
            QueueExpiry.configured(ledger, command.attributes(), context);
            if (ledger.traceMillis() == 0) {
                Traces.drop(command.queue(), context.tx());
            }
        });
        return Reply.Done.DONE;
    }
}
