package io.sluice.node.state;

/** A row cannot be read from its segment file. The store goes on, and the row is repaired from another replica. */
public final class DamagedRowException extends RuntimeException {
    private static final long serialVersionUID = 1;

    public DamagedRowException(String file, long offset) {
        super(file + " is damaged at byte " + offset);
    }
}
