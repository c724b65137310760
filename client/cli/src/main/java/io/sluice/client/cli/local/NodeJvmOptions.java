package io.sluice.client.cli.local;

import java.util.Map;
import java.util.Optional;

/**
 * The JVM options of the nodes of a cluster on this machine. Where they share few cores, the optimizing compiler (C2)
 * would take half of the CPU for minutes, so they run with the quick compiler (C1) alone.
 *
 * @param usersOptions the value of {@code SLUICE_JVM_OPTS}, which overrides these
 */
record NodeJvmOptions(int nodes, int cores, String usersOptions) {
    static final String VARIABLE = "SLUICE_JVM_OPTS";

    /** The heap that the launcher gives a node unless the user chooses one. */
    static final Map<String, String> HEAP = Map.of("NODE_HEAP_MB", "640");

    /** Without the second option, the first would shrink the code cache to 48 MB. */
    private static final String C1_ONLY = "-XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=240m";

    private static final int CORES_PER_NODE_FOR_C2 = 2;

    static NodeJvmOptions onThisMachine(int nodes) {
        return new NodeJvmOptions(
                nodes,
                Runtime.getRuntime().availableProcessors(),
                System.getenv().getOrDefault(VARIABLE, ""));
    }

    /** The options, separated by blanks. */
    String text() {
        return ((usesOnlyC1() ? C1_ONLY : "") + " " + usersOptions).strip();
    }

    /** Tells the user of a choice that lowers the rate of a warm cluster. */
    Optional<String> notice() {
        return usesOnlyC1()
                ? Optional.of(nodes + " nodes share " + cores + (cores == 1 ? " core" : " cores")
                        + ", so Java compiles for a quick start (C1); for the highest rate set " + VARIABLE
                        + "=-XX:TieredStopAtLevel=4")
                : Optional.empty();
    }

    private boolean usesOnlyC1() {
        return nodes > 1 && cores < CORES_PER_NODE_FOR_C2 * nodes && !usersOptions.contains("Tiered");
    }
}
