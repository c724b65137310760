package io.sluice.node.machine.part;

/** A set of evenly distributed numbers other than 0. Each takes 11 to 22 bytes. */
final class HashSet64 {
    private long[] slots = new long[16];
    private int size;

    int size() {
        return size;
    }

    boolean contains(long hash) {
        return slots[slotOf(hash)] == hash;
    }

    void add(long hash) {
        if (!contains(hash)) {
            if (++size > slots.length / 4 * 3) {
                grow();
            }
            slots[slotOf(hash)] = hash;
        }
    }

    private void grow() {
        long[] old = slots;
        slots = new long[2 * old.length];
        for (long hash : old) {
            if (hash != 0) {
                slots[slotOf(hash)] = hash;
            }
        }
    }

    private int slotOf(long hash) {
        int mask = slots.length - 1;
        int slot = (int) (hash >>> Integer.SIZE) & mask;
        while (slots[slot] != 0 && slots[slot] != hash) {
            slot = (slot + 1) & mask;
        }
        return slot;
    }
}
