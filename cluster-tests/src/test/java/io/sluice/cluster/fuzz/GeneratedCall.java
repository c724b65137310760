package io.sluice.cluster.fuzz;

import java.io.IOException;

/** One operation on one protocol. */
interface GeneratedCall {
    String name();

    /** Makes a call, and returns whether it succeeded. Fails unless the answer is a result or a named error. */
    boolean make(Values values) throws IOException, InterruptedException;
}
