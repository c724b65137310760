package io.sluice.node.machine.queue.ledger;

import io.sluice.node.model.Bytes;
import io.sluice.node.model.Format;
import io.sluice.node.model.Limits;
import io.sluice.node.model.ResourceId;
import io.sluice.node.state.Keys;
import io.sluice.node.state.Tx;
import io.sluice.node.state.queue.MessageRow;
import io.sluice.node.state.queue.QueueTables;
import io.sluice.node.state.queue.StoredSize;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Writes and deletes the payload rows of one queue during one command, and keeps their sizes. Messages are deleted
 * without being read, also by the range, so the sizes have a table of their own.
 *
 * <p>Invariant, after {@link #save}: {@link #messages} and {@link #bytes} are the number and the sum of the sizes in
 * {@link QueueTables#SIZES}, and each of those belongs to a stored message. Messages of earlier formats have none.
 */
public final class StoredMessages {
    public static final int SIZES_PER_ROW = 64;

    private static final int ROW_BYTES = SIZES_PER_ROW * Integer.BYTES;
    private static final Bytes NO_SIZES = new Bytes(new byte[ROW_BYTES]);

    private final ResourceId queue;
    private final boolean counts;
    private long messages;
    private long bytes;

    /** A changed copy of the row that begins at {@link #openFirst}; null if all is written. */
    private @Nullable ByteBuffer open;

    private long openFirst;

    StoredMessages(ResourceId queue, StoredSize size, int format) {
        this.queue = queue;
        this.counts = format >= Format.QUOTAS;
        this.messages = size.messages();
        this.bytes = size.bytes();
    }

    /** What a message or a schedule of this size adds to the bytes of its queue. */
    public static int countedBytes(int sizeBytes) {
        return Math.max(Limits.MESSAGE_COUNTED_BYTES_MIN, sizeBytes);
    }

    /** Stores a message under a sequence that was never used. */
    public void insert(Tx tx, long sequence, MessageRow message) {
        tx.insert(QueueTables.MESSAGES, key(sequence), message);
        if (counts) {
            setSize(tx, sequence, countedBytes(message.payload().size()));
        }
    }

    /** Stores a message again under the sequence that it had. */
    public void restore(Tx tx, long sequence, MessageRow message) {
        tx.put(QueueTables.MESSAGES, key(sequence), message);
        if (counts) {
            setSize(tx, sequence, countedBytes(message.payload().size()));
        }
    }

    public void delete(Tx tx, long sequence) {
        tx.delete(QueueTables.MESSAGES, key(sequence));
        if (messages > 0) {
            setSize(tx, sequence, 0);
        }
    }

    /**
     * Deletes all messages from a sequence up to another. While any message has a size, this reads their rows of sizes.
     */
    void deleteRange(Tx tx, long from, long to) {
        tx.deleteRange(QueueTables.MESSAGES, key(from), key(to));
        for (long sequence = from; sequence < to && messages > 0; sequence++) {
            setSize(tx, sequence, 0);
        }
    }

    /** Deletes all messages. */
    public void clear(Tx tx) {
        Keys.InResource end = new Keys.InResource(new ResourceId(queue.value() + 1), 0);
        tx.deleteRange(QueueTables.MESSAGES, key(0), end);
        if (counts) {
            tx.deleteRange(QueueTables.SIZES, key(0), end);
        }
        open = null;
        messages = 0;
        bytes = 0;
    }

    StoredSize size() {
        return new StoredSize(messages, bytes);
    }

    /** Writes the row that was changed last. */
    void save(Tx tx) {
        if (open != null) {
            Bytes row = new Bytes(open.array());
            if (row.equals(NO_SIZES)) {
                tx.delete(QueueTables.SIZES, key(openFirst));
            } else {
                tx.put(QueueTables.SIZES, key(openFirst), row);
            }
            open = null;
        }
    }

    private void setSize(Tx tx, long sequence, int size) {
        long first = sequence & -SIZES_PER_ROW;
        if (open == null || first != openFirst) {
            save(tx);
            open = ByteBuffer.wrap(tx.get(QueueTables.SIZES, key(first))
                    .orElse(NO_SIZES)
                    .array()
                    .clone());
            openFirst = first;
        }
        int offset = (int) (sequence - first) * Integer.BYTES;
        int before = open.getInt(offset);
        open.putInt(offset, size);
        messages += Integer.signum(size) - Integer.signum(before);
        bytes += size - before;
    }

    private Keys.InResource key(long sequence) {
        return new Keys.InResource(queue, sequence);
    }
}
