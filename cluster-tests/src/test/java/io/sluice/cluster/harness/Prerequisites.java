package io.sluice.cluster.harness;

import org.opentest4j.TestAbortedException;

/** What a test needs beyond Java and Maven. Without it the test is skipped by name; in CI it fails. */
public final class Prerequisites {
    private Prerequisites() {}

    /** Ends the test unless {@code present}. */
    public static void require(boolean present, String what, String remedy) {
        if (!present) {
            throw missing(what, remedy);
        }
    }

    /** Ends the test unless the program is on the path. */
    public static void requireProgram(String program, String remedy) {
        require(Commands.attempt("sh", "-c", "command -v " + program).exitCode() == 0, program, remedy);
    }

    /** What to throw to end the test. */
    public static RuntimeException missing(String what, String remedy) {
        String text = what + " is missing. To get it: " + remedy;
        if (Boolean.parseBoolean(System.getenv("CI"))) {
            return new IllegalStateException(text);
        }
        System.out.println("Skipped: " + text);
        return new TestAbortedException(text);
    }
}
