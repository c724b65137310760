package io.sluice.client.cli.support;

/** Exit codes of the process. */
public final class ExitCode {
    /** Success. */
    public static final int OK = 0;
    /** The command failed, did only part of its work, or could not write its output. */
    public static final int ERROR = 1;
    /** The command line is invalid. */
    public static final int USAGE = 2;
    /** A named resource does not exist. */
    public static final int NOT_FOUND = 3;
    /** The command ran, but the checked condition does not hold. */
    public static final int CONDITION = 4;

    private ExitCode() {}
}
