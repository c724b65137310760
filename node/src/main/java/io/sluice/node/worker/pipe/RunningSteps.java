package io.sluice.node.worker.pipe;

import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.SetMultimap;
import io.sluice.node.model.stream.Pipe;
import java.nio.ByteBuffer;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Notes which batches this node is parsing or encoding right now. If one of them ends the process, by filling the heap
 * or crashing a library, the next start finds it in a file. Waiting for a handler or a store is no step, so a kill
 * seldom finds one, and hardly ever the same one twice. Thread-safe.
 */
public final class RunningSteps {
    /** More than a node has threads for pipes. A step that finds none free is not noted. */
    private static final int SLOTS = Long.SIZE;

    /** A hash of the pipe, which is 0 in a free slot, and the position. */
    private static final int SLOT_BYTES = 2 * Long.BYTES;

    public static final int BYTES = SLOTS * SLOT_BYTES;

    private final ByteBuffer slots;
    private final Consumer<RunningSteps> changed;
    private final SetMultimap<Long, Long> ended = LinkedHashMultimap.create();
    private long usedSlots;

    /** A step that has begun. */
    public interface Step extends AutoCloseable {
        @Override
        void close();
    }

    /**
     * Takes over what the last process has left in {@code slots}.
     *
     * @param changed must not block
     */
    public RunningSteps(ByteBuffer slots, Consumer<RunningSteps> changed) {
        this.changed = changed;
        this.slots = slots;
        for (int offset = 0; offset < BYTES; offset += SLOT_BYTES) {
            if (slots.getLong(offset) != 0) {
                ended.put(slots.getLong(offset), slots.getLong(offset + Long.BYTES));
            }
            slots.putLong(offset, 0);
        }
    }

    synchronized ByteBuffer snapshot() {
        return ByteBuffer.allocate(BYTES).put(0, slots, 0, BYTES);
    }

    /** The position of a batch that begins at this record or message. Every node computes the same, and never 0. */
    public static long position(int shard, long number) {
        return (number << Short.SIZE) + shard + 1;
    }

    synchronized Step begin(Pipe pipe, long position) {
        int slot = Long.numberOfTrailingZeros(~usedSlots);
        if (slot == SLOTS) {
            return () -> {};
        }
        usedSlots |= 1L << slot;
        slots.putLong(slot * SLOT_BYTES + Long.BYTES, position);
        slots.putLong(slot * SLOT_BYTES, hash(pipe));
        changed.accept(this);
        return () -> end(slot);
    }

    private synchronized void end(int slot) {
        slots.putLong(slot * SLOT_BYTES, 0);
        usedSlots &= ~(1L << slot);
        changed.accept(this);
    }

    /** The positions at which a pipe was working when the last process ended. Returns each once. */
    public synchronized Set<Long> takeEnded(Pipe pipe) {
        return ended.removeAll(hash(pipe));
    }

    private static long hash(Pipe pipe) {
        return (pipe.source().value() << Integer.SIZE)
                | Integer.toUnsignedLong(pipe.name().hashCode());
    }
}
