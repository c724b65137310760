package io.sluice.node.machine.queue.fifo;

import io.sluice.node.model.Limits;
import io.sluice.node.model.queue.Outgoing;
import io.sluice.node.model.queue.Receipt;
import io.sluice.node.state.Keys;
import io.sluice.node.state.Tx;
import io.sluice.node.state.queue.FifoMemoryLogRow;
import io.sluice.node.state.queue.FifoMemoryRow;
import io.sluice.node.state.queue.FifoTables;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Remembers sends by deduplication id and receives by attempt id for five minutes of log time, whatever happens to the
 * messages. What one command adds is one row of a log that is removed from its start, so forgetting scans nothing, and
 * reads keys only where an id was used again. An entry that is too old is ignored even before it is removed.
 */
public final class FifoMemory {
    private final FifoLedger ledger;
    private final Tx tx;
    private final long nowMillis;
    private final List<String> added = new ArrayList<>();

    FifoMemory(FifoLedger ledger, Tx tx, long nowMillis) {
        this.ledger = ledger;
        this.tx = tx;
        this.nowMillis = nowMillis;
    }

    /** Sequence of the message that this one duplicates, if there is one. */
    public OptionalLong original(Outgoing message) {
        Optional<FifoMemoryRow> row = tx.get(FifoTables.MEMORY, key(sendKey(message)));
        if (row.isEmpty()) {
            return OptionalLong.empty();
        }
        if (isOld(row.get().millis())) {
            mayBeReused(row.get());
            return OptionalLong.empty();
        }
        return OptionalLong.of(row.get().sequence());
    }

    /** Remembers an accepted message. */
    public void sent(Outgoing message, long sequence) {
        add(sendKey(message), new FifoMemoryRow(ledger.nextMemory, nowMillis, sequence, List.of(), 0));
    }

    /** What an attempt received, unless that was too long ago. */
    Optional<FifoMemoryRow> attempt(String attemptId) {
        Optional<FifoMemoryRow> row = tx.get(FifoTables.MEMORY, key(attemptKey(attemptId)));
        row.ifPresent(this::mayBeReused);
        return row.filter(found -> !isOld(found.millis()));
    }

    /** Remembers what an attempt received, in place of what it received before. */
    void received(String attemptId, List<Receipt> receipts, long dueMillis) {
        add(attemptKey(attemptId), new FifoMemoryRow(ledger.nextMemory, nowMillis, 0, receipts, dueMillis));
    }

    /** Records a new end of an attempt's leases; the attempt is not remembered for longer. */
    void extended(String attemptId, FifoMemoryRow row, long dueMillis) {
        tx.put(
                FifoTables.MEMORY,
                key(attemptKey(attemptId)),
                new FifoMemoryRow(row.log(), row.millis(), row.sequence(), row.receipts(), dueMillis));
    }

    /** Removes what is too old, a bounded number per command. */
    void forget() {
        int budget = ledger.base().cleanup().limit();
        while (budget > 0 && ledger.memoryMillis != Long.MAX_VALUE && isOld(ledger.memoryMillis)) {
            long number = ledger.memoryFloor;
            FifoMemoryLogRow log = tx.get(FifoTables.MEMORY_LOG, entry(number))
                    .orElseThrow(() -> new IllegalStateException("the memory's log has a gap at " + number));
            for (String name : log.keys()) {
                if (number > ledger.memoryReused || isRememberedBy(number, name)) {
                    tx.delete(FifoTables.MEMORY, key(name));
                }
            }
            tx.delete(FifoTables.MEMORY_LOG, entry(number));
            budget -= log.keys().size();
            ledger.base().cleanup().spend(log.keys().size());
            ledger.memoryFloor = number + 1;
            ledger.memoryMillis = ledger.memoryFloor == ledger.nextMemory
                    ? Long.MAX_VALUE
                    : tx.get(FifoTables.MEMORY_LOG, entry(ledger.memoryFloor))
                            .orElseThrow()
                            .millis();
        }
    }

    /** Writes the log row of what this command has added. */
    void save() {
        if (added.isEmpty()) {
            return;
        }
        tx.insert(FifoTables.MEMORY_LOG, entry(ledger.nextMemory), new FifoMemoryLogRow(nowMillis, added));
        ledger.memoryMillis = Math.min(ledger.memoryMillis, nowMillis);
        ledger.nextMemory++;
        added.clear();
    }

    /**
     * Whether log row {@code number} is the latest for a key: an id that is used again, after its time or by the same
     * attempt, belongs to a later row.
     */
    private boolean isRememberedBy(long number, String name) {
        return tx.get(FifoTables.MEMORY, key(name))
                .filter(row -> row.log() == number)
                .isPresent();
    }

    private void mayBeReused(FifoMemoryRow row) {
        ledger.memoryReused = Math.max(ledger.memoryReused, row.log());
    }

    private void add(String name, FifoMemoryRow row) {
        tx.put(FifoTables.MEMORY, key(name), row);
        added.add(name);
    }

    private boolean isOld(long millis) {
        return ledger.base().downtimes().after(millis, Limits.FIFO_MEMORY_MILLIS) <= nowMillis;
    }

    /** Ids contain no spaces, so a space separates them. If the whole queue deduplicates, the group is left out. */
    private String sendKey(Outgoing message) {
        String scope = ledger.base().settings().deduplicatesByGroup() ? message.groupId() : "";
        return "s" + scope + " " + message.deduplicationId();
    }

    private static String attemptKey(String attemptId) {
        return "a" + attemptId;
    }

    private Keys.TextIn key(String name) {
        return new Keys.TextIn(ledger.queue(), name);
    }

    private Keys.InResource entry(long number) {
        return new Keys.InResource(ledger.queue(), number);
    }
}
