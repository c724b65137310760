package io.sluice.node.machine.queue.ledger;

import io.sluice.node.command.QueueReply;
import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.machine.ApplyContext;
import io.sluice.node.machine.part.KeptKeys;
import io.sluice.node.model.Format;
import io.sluice.node.model.Limits;
import io.sluice.node.model.queue.IdempotencyKey;
import io.sluice.node.state.Tx;
import io.sluice.node.state.sendkey.KeysCount;
import io.sluice.node.state.sendkey.SendKeyRow;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The idempotency keys of one queue during one command: a send that is repeated under a remembered key gets the first
 * answer, whatever happened to the message.
 */
public final class SendKeys {
    private final QueueLedger ledger;
    private final KeptKeys kept;
    private final boolean limited;

    public SendKeys(QueueLedger ledger, ApplyContext context) {
        this.ledger = ledger;
        this.kept = new KeptKeys(ledger, ledger.queue(), context.tx(), context.runningMillis(), context.cleanup());
        this.limited = context.moment().format() < Format.UNLIMITED_KEYS;
    }

    /** Sends, unless the key tells that this was done. A rejected send is not remembered and may be repeated. */
    public Reply once(Optional<IdempotencyKey> key, Supplier<Reply> send) {
        if (key.isEmpty()) {
            return send.get();
        }
        String name = key.get().key();
        Optional<SendKeyRow> first = kept.find(name);
        if (first.isPresent()) {
            return first.get().content().equals(key.get().content())
                    ? answer(first.get())
                    : new Reply.Rejected(RejectionCode.KEY_REUSED, name);
        }
        Optional<SendKeyRow> former = former(key.get());
        if (former.isPresent()) {
            return answer(former.get());
        }
        if (limited && ledger.keys().count() >= Limits.KEYS_MAX && kept.isNew(name)) {
            return new Reply.Rejected(RejectionCode.KEYS_FULL, Integer.toString(Limits.KEYS_MAX));
        }
        Reply reply = send.get();
        remember(key.get(), reply);
        return reply;
    }

    /** Whether {@link #once} would send nothing under this key. */
    boolean remembers(Optional<IdempotencyKey> key) {
        return key.flatMap(one -> kept.find(one.key()).or(() -> former(one))).isPresent();
    }

    /** A former key with other content belongs to another message, and does not count. */
    private Optional<SendKeyRow> former(IdempotencyKey key) {
        return key.hasFormerKey()
                ? kept.find(key.formerKey())
                        .filter(row -> row.content().equals(key.content())
                                || row.content().equals(key.formerContent()))
                : Optional.empty();
    }

    private static Reply answer(SendKeyRow row) {
        return row.scheduleId().isEmpty()
                ? new QueueReply.SentOne(row.sequence(), true)
                : new QueueReply.Scheduled(row.scheduleId(), row.dueMillis());
    }

    private void remember(IdempotencyKey key, Reply reply) {
        long untilMillis = kept.endMillis(key.windowMillis().orElseGet(ledger.settings()::keyWindowMillis));
        if (reply instanceof QueueReply.SentOne sent) {
            kept.put(key.key(), new SendKeyRow(untilMillis, key.content(), sent.sequence(), "", 0));
        } else if (reply instanceof QueueReply.Scheduled scheduled) {
            kept.put(key.key(), new SendKeyRow(untilMillis, key.content(), 0, scheduled.id(), scheduled.dueMillis()));
        }
    }

    /** See {@link KeptKeys#save}. */
    public void save() {
        kept.save();
    }

    /** See {@link KeptKeys#forget}. */
    public void forget(int countMax) {
        kept.forget(countMax);
    }

    /** Removes all keys of a purged or deleted queue. */
    public static void clear(QueueLedger ledger, Tx tx) {
        if (!ledger.keys().equals(KeysCount.NONE)) {
            KeptKeys.clear(ledger.queue(), tx);
            ledger.setKeys(new KeysCount(ledger.keys().next(), 0, Long.MAX_VALUE));
        }
    }
}
