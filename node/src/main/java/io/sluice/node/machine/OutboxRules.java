package io.sluice.node.machine;

import io.sluice.node.command.OutboxMessage;
import io.sluice.node.command.TabletCommand;
import io.sluice.node.model.TabletId;

/** Rules for messages between tablets. Each implementation ignores messages of other kinds. */
public interface OutboxRules {
    /** Delivers a message from another tablet; false refuses it, because nothing here takes it. */
    boolean arrive(OutboxMessage message, TabletId from, ApplyContext context);

    /** Redirects a refused message: its target has relocated, or is deleted and another resource now has its name. */
    void redirected(OutboxMessage message, TabletCommand.Replacement replacement, ApplyContext context);

    /** Handles the outcome of a message sent from here: delivered, or refused and returned. */
    void settled(OutboxMessage message, boolean refused, ApplyContext context);
}
