package io.sluice.client.cli.local;

import java.nio.file.Path;
import java.util.Optional;

/**
 * What the script that started this JVM has found.
 *
 * @param launcher that script; {@code sluice-node} is beside it
 * @param usualData the directory of the local cluster, unless the user names another
 * @param nodeArchive where nodes look for an archive of their classes
 */
record Installation(Path launcher, Path usualData, Path nodeArchive) {
    /** Empty if the jar was started without the script. */
    static Optional<Installation> ofProcess() {
        return Optional.ofNullable(System.getProperty("sluice.launcher"))
                .map(launcher -> new Installation(
                        Path.of(launcher),
                        Path.of(System.getProperty("sluice.data")),
                        Path.of(System.getProperty("sluice.node.archive"))));
    }

    /** How to call the script, for messages. */
    String name() {
        return launcher.endsWith("deploy/sluice") ? "deploy/sluice" : "sluice";
    }
}
