package io.sluice.node.app;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The command line of the node.
 *
 * @param config the configuration file; empty to use only defaults and environment variables
 * @param survivors data directories of other nodes, for a recovery
 */
record Arguments(Action action, Optional<Path> config, List<Path> survivors) {
    static final String USAGE = """
            usage: sluice-node [--config FILE] [--check-config | --recover-alone | --version | --help]

              --config FILE    read the configuration from FILE; without it, defaults and environment hold
              --check-config   read the configuration, say whether it is right, and end
              --recover-alone  when most nodes are gone for good: say what a new cluster made of this
                               stopped node may lose; with --accept-data-loss, prepare that cluster
              --with DIR       for --recover-alone: a copy of another survivor's data directory; repeatable
              --health [live]  exit with 0 if the running node is ready, or live; needs SLUICE_HEALTH_FILE
              --version        print the version and end
              --help           print this and end
            """;

    enum Action {
        RUN,
        CHECK_CONFIG,
        PREVIEW_RECOVERY,
        RECOVER,
        VERSION,
        HELP
    }

    /** Throws IllegalArgumentException with a message for the user if the arguments are invalid. */
    static Arguments parse(String... words) {
        Action action = Action.RUN;
        boolean accepted = false;
        List<Path> survivors = new ArrayList<>();
        @Nullable Path config = null;
        for (int at = 0; at < words.length; at++) {
            switch (words[at]) {
                case "--check-config" -> action = Action.CHECK_CONFIG;
                case "--recover-alone" -> action = Action.PREVIEW_RECOVERY;
                case "--accept-data-loss" -> accepted = true;
                case "--version" -> action = Action.VERSION;
                case "--help", "-h" -> action = Action.HELP;
                case "--config" -> {
                    at++;
                    if (at == words.length) {
                        throw new IllegalArgumentException("--config needs a file");
                    }
                    config = Path.of(words[at]);
                }
                case "--with" -> {
                    at++;
                    if (at == words.length) {
                        throw new IllegalArgumentException("--with needs a directory");
                    }
                    survivors.add(Path.of(words[at]));
                }
                default -> throw new IllegalArgumentException("unknown argument " + words[at]);
            }
        }
        if (accepted && action != Action.PREVIEW_RECOVERY) {
            throw new IllegalArgumentException("--accept-data-loss needs --recover-alone");
        }
        if (!survivors.isEmpty() && action != Action.PREVIEW_RECOVERY) {
            throw new IllegalArgumentException("--with needs --recover-alone");
        }
        return new Arguments(accepted ? Action.RECOVER : action, Optional.ofNullable(config), survivors);
    }
}
