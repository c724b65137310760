package io.sluice.node.machine.queue.ledger;

import io.sluice.node.command.QueueReply;
import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.model.Limits;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.queue.IdempotencyKey;
import io.sluice.node.state.Keys;
import io.sluice.node.state.Tx;
import io.sluice.node.state.queue.KeysCount;
import io.sluice.node.state.queue.SendKeyRow;
import io.sluice.node.state.queue.SendKeyTables;
import io.sluice.node.state.queue.SendKeysDueRow;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * The idempotency keys of one queue during one command: a send that is repeated under a remembered key gets the first
 * answer, whatever happened to the message. A key is ignored once its window is over by running time, even before it is
 * removed. An index by expiry limits the cost of removing keys to those removed.
 */
public final class SendKeys {
    private final QueueLedger ledger;
    private final Tx tx;
    private final long runningMillis;
    private final SortedMap<Long, List<String>> added = new TreeMap<>();

    public SendKeys(QueueLedger ledger, Tx tx, long nowMillis) {
        this.ledger = ledger;
        this.tx = tx;
        this.runningMillis = ledger.downtimes().runningMillis(nowMillis);
    }

    /** Sends, unless the key tells that this was done. A rejected send is not remembered and may be repeated. */
    public Reply once(Optional<IdempotencyKey> key, Supplier<Reply> send) {
        if (key.isEmpty()) {
            return send.get();
        }
        String name = key.get().key();
        Optional<SendKeyRow> row = tx.get(SendKeyTables.KEYS, key(name));
        Optional<SendKeyRow> first = row.filter(this::isInWindow);
        if (first.isPresent()) {
            return first.get().content().equals(key.get().content())
                    ? answer(first.get())
                    : new Reply.Rejected(RejectionCode.KEY_REUSED, name);
        }
        Optional<SendKeyRow> former = former(key.get());
        if (former.isPresent()) {
            return answer(former.get());
        }
        if (row.isEmpty() && ledger.keys().count() >= Limits.KEYS_MAX) {
            return new Reply.Rejected(RejectionCode.KEYS_FULL, Integer.toString(Limits.KEYS_MAX));
        }
        Reply reply = send.get();
        remember(key.get(), reply, row.isEmpty());
        return reply;
    }

    /** Whether {@link #once} would send nothing under this key. */
    boolean remembers(Optional<IdempotencyKey> key) {
        return key.flatMap(one -> find(one.key()).or(() -> former(one))).isPresent();
    }

    /** A former key with other content belongs to another message, and does not count. */
    private Optional<SendKeyRow> former(IdempotencyKey key) {
        return key.hasFormerKey()
                ? find(key.formerKey())
                        .filter(row -> row.content().equals(key.content())
                                || row.content().equals(key.formerContent()))
                : Optional.empty();
    }

    private Optional<SendKeyRow> find(String name) {
        return tx.get(SendKeyTables.KEYS, key(name)).filter(this::isInWindow);
    }

    private boolean isInWindow(SendKeyRow row) {
        return row.untilMillis() > runningMillis;
    }

    private static Reply answer(SendKeyRow row) {
        return row.scheduleId().isEmpty()
                ? new QueueReply.SentOne(row.sequence(), true)
                : new QueueReply.Scheduled(row.scheduleId(), row.dueMillis());
    }

    private void remember(IdempotencyKey key, Reply reply, boolean isNew) {
        long untilMillis = runningMillis + key.windowMillis().orElseGet(ledger.settings()::keyWindowMillis);
        if (reply instanceof QueueReply.SentOne sent) {
            put(key.key(), new SendKeyRow(untilMillis, key.content(), sent.sequence(), "", 0), isNew);
        } else if (reply instanceof QueueReply.Scheduled scheduled) {
            put(key.key(), new SendKeyRow(untilMillis, key.content(), 0, scheduled.id(), scheduled.dueMillis()), isNew);
        }
    }

    private void put(String name, SendKeyRow row, boolean isNew) {
        tx.put(SendKeyTables.KEYS, key(name), row);
        added.computeIfAbsent(row.untilMillis(), unused -> new ArrayList<>()).add(name);
        KeysCount keys = ledger.keys();
        ledger.setKeys(new KeysCount(
                keys.next(), keys.count() + (isNew ? 1 : 0), Math.min(keys.floorMillis(), row.untilMillis())));
    }

    /** Writes the expiry index of the keys that this command added, and removes a bounded number of expired keys. */
    public void save() {
        if (added.isEmpty()) {
            return;
        }
        long next = ledger.keys().next();
        for (Map.Entry<Long, List<String>> one : added.entrySet()) {
            tx.insert(SendKeyTables.DUE, due(one.getKey(), next++), new SendKeysDueRow(one.getValue()));
        }
        ledger.setKeys(new KeysCount(next, ledger.keys().count(), ledger.keys().floorMillis()));
        added.clear();
        forget(Limits.KEYS_FORGOTTEN_PER_SEND_MAX);
    }

    /** Removes expired keys, about as many as the entry and this limit allow. */
    public void forget(int countMax) {
        if (ledger.keys().floorMillis() > runningMillis) {
            return;
        }
        int limit = ledger.cleanup().limit(countMax);
        List<Keys.Due> over = new ArrayList<>();
        List<String> names = new ArrayList<>();
        long[] floor = {Long.MAX_VALUE};
        tx.scan(SendKeyTables.DUE, due(ledger.keys().floorMillis(), 0), due(Long.MAX_VALUE, -1L), (due, row) -> {
            if (due.dueMillis() > runningMillis || names.size() >= limit) {
                floor[0] = due.dueMillis();
                return false;
            }
            over.add(due);
            names.addAll(row.keys());
            return true;
        });
        ledger.cleanup().spend(names.size());
        long forgotten = 0;
        for (String name : names) {
            // A key that was used again after its window has a later row in the index.
            if (tx.get(SendKeyTables.KEYS, key(name))
                    .filter(row -> row.untilMillis() <= runningMillis)
                    .isPresent()) {
                tx.delete(SendKeyTables.KEYS, key(name));
                forgotten++;
            }
        }
        over.forEach(due -> tx.delete(SendKeyTables.DUE, due));
        ledger.setKeys(new KeysCount(ledger.keys().next(), ledger.keys().count() - forgotten, floor[0]));
    }

    /** Removes all keys of a purged or deleted queue. */
    public static void clear(QueueLedger ledger, Tx tx) {
        if (ledger.keys().equals(KeysCount.NONE)) {
            return;
        }
        ResourceId next = new ResourceId(ledger.queue().value() + 1);
        tx.deleteRange(SendKeyTables.KEYS, new Keys.TextIn(ledger.queue(), ""), new Keys.TextIn(next, ""));
        tx.deleteRange(SendKeyTables.DUE, new Keys.Due(ledger.queue(), 0, 0), new Keys.Due(next, 0, 0));
        ledger.setKeys(new KeysCount(ledger.keys().next(), 0, Long.MAX_VALUE));
    }

    private Keys.TextIn key(String name) {
        return new Keys.TextIn(ledger.queue(), name);
    }

    private Keys.Due due(long millis, long number) {
        return new Keys.Due(ledger.queue(), millis, number);
    }
}
