package io.sluice.node.app.config;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The configuration as its file has it now. While the file is invalid, the last valid one holds. Not thread-safe. */
public final class WatchedConfig {
    private static final Logger LOG = LoggerFactory.getLogger(WatchedConfig.class);

    private final ConfigLoader loader;
    private final Optional<Path> file;
    private NodeConfig config;
    private List<Object> version = List.of();

    public WatchedConfig(ConfigLoader loader, Optional<Path> file, NodeConfig first) {
        this.loader = loader;
        this.file = file;
        this.config = first;
    }

    public NodeConfig current() {
        List<Object> found = file.map(Path::toFile)
                .map(one -> List.<Object>of(one.lastModified(), one.length()))
                .orElse(version);
        if (!found.equals(version)) {
            version = found;
            try {
                config = loader.load(file);
            } catch (ConfigException refused) {
                LOG.warn("the configuration file has changed, and a restart would refuse it: {}", refused.getMessage());
            }
        }
        return config;
    }
}
