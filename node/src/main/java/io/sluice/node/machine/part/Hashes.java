package io.sluice.node.machine.part;

/** Hashes whose results are stored or decide a rule. */
public final class Hashes {
    private Hashes() {}

    /** The finalizer of SplitMix64. Its results are stored, so it must never change. */
    public static long mix(long value) {
        long mixed = (value ^ (value >>> 30)) * 0xBF58476D1CE4E5B9L;
        mixed = (mixed ^ (mixed >>> 27)) * 0x94D049BB133111EBL;
        return mixed ^ (mixed >>> 31);
    }
}
