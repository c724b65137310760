package io.sluice.node.state;

import java.nio.file.Path;

/** A row cannot be read from its segment file. The store goes on, and the row is repaired from another replica. */
public final class DamagedRowException extends RuntimeException {
    private static final long serialVersionUID = 1;

    public DamagedRowException(Path file, long offset) {
        super(file + " is damaged at byte " + offset);
    }
}
