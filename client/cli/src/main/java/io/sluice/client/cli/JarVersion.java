package io.sluice.client.cli;

import java.util.Objects;
import picocli.CommandLine;

/** Answers {@code --version} from the manifest of the jar, as the node does. */
final class JarVersion implements CommandLine.IVersionProvider {
    /** Gives the version to a command and to all commands below it: each has the option. */
    void addTo(CommandLine command) {
        command.getCommandSpec().versionProvider(this);
        command.getSubcommands().values().forEach(this::addTo);
    }

    @Override
    public String[] getVersion() {
        String version = JarVersion.class.getPackage().getImplementationVersion();
        return new String[] {"sluice " + Objects.requireNonNullElse(version, "development")};
    }
}
