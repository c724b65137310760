package io.sluice.node.machine.queue.standard;

import io.sluice.node.command.QueueReply;
import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.machine.ApplyContext;
import io.sluice.node.machine.queue.ledger.QueueLedger;
import io.sluice.node.model.Limits;
import io.sluice.node.model.queue.GroupChange;
import io.sluice.node.state.Keys;
import io.sluice.node.state.Tx;
import io.sluice.node.state.queue.TenantTables;
import java.util.Optional;

/** Changes that operators make to the tenants of a standard queue; AWS has no counterpart. */
public final class TenantChanges {
    private TenantChanges() {}

    /**
     * A tenant can be parked before it has a message, and stays parked without one. Changes that concern the order of
     * messages are for FIFO queues only.
     */
    public static Reply make(GroupChange change, QueueLedger ledger, ApplyContext context) {
        if (change instanceof GroupChange.Park park) {
            return park(park.group(), Tenants.open(ledger, context.tx()), context.nowMillis());
        }
        if (change instanceof GroupChange.Resume resume) {
            Optional<Tenant> tenant = Tenants.open(ledger, context.tx()).existing(resume.group());
            tenant.ifPresent(one -> one.parkedMillis = 0);
            return tenant.isPresent()
                    ? new QueueReply.GroupChanged(0, Optional.empty())
                    : new Reply.Rejected(RejectionCode.GROUP_MISSING, resume.group());
        }
        return new Reply.Rejected(RejectionCode.NOT_FIFO, "");
    }

    private static Reply park(String name, Tenants tenants, long nowMillis) {
        Optional<Tenant> known = tenants.existing(name);
        boolean parked = known.isPresent() && known.get().parkedMillis != 0;
        if (!parked && tenants.parked >= Limits.TENANTS_PARKED_MAX) {
            return new Reply.Rejected(RejectionCode.TOO_MANY_PARKED, Integer.toString(Limits.TENANTS_PARKED_MAX));
        }
        if (!parked) {
            tenants.of(name).parkedMillis = nowMillis;
        }
        return new QueueReply.GroupChanged(0, Optional.empty());
    }

    /** Re-checks tenants after a change of their limits; a queue that never had one has nothing to check. */
    public static void review(QueueLedger ledger, Tx tx) {
        if (tx.get(TenantTables.STATES, new Keys.OfResource(ledger.queue())).isPresent()) {
            Tenants.open(ledger, tx).review();
        }
    }
}
