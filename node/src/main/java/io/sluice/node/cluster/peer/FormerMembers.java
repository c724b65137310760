package io.sluice.node.cluster.peer;

import io.sluice.node.model.catalog.ClusterMember;
import io.sluice.node.model.catalog.Membership;
import io.sluice.node.model.catalog.NodeAddress;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Remembers outside the data directory that a node has peers which its configuration does not name. After the loss of
 * its disk, nothing else tells the first node of a grown cluster from a new single node. Thread-safe.
 */
public final class FormerMembers {
    private static final Logger LOG = LoggerFactory.getLogger(FormerMembers.class);
    private static final String NOTICE =
            "cluster.members names no other node, and the members cannot be noted beside the configuration: "
                    + "add them to it, or this node may create a second cluster after it loses its disk";

    private final Optional<Path> file;
    private final boolean needed;
    private volatile boolean unprotected;

    /** Must be made while {@code members} are still those of the configuration. */
    public FormerMembers(Optional<Path> configFile, Members members) {
        this.needed = members.others().isEmpty();
        this.file = configFile.filter(any -> needed).map(config -> Path.of(config + ".members"));
    }

    /** What the operator must do, if anything. */
    public Optional<String> notice() {
        return unprotected ? Optional.of(NOTICE) : Optional.empty();
    }

    public List<NodeAddress> read() {
        return file.flatMap(MembersFile::readFile).stream()
                .flatMap(known -> known.members().stream())
                .map(ClusterMember::address)
                .toList();
    }

    /** Added to the reason why a node waits. */
    public String wayOut() {
        return file.filter(Files::exists)
                .map(noted -> "; to start anew as a single node, delete " + noted)
                .orElse("");
    }

    public void note(Membership membership) {
        unprotected = needed && membership.members().size() > 1;
        try {
            if (file.isPresent() && unprotected) {
                MembersFile.writeFile(file.get(), membership);
                unprotected = false;
            } else if (file.isPresent()) {
                Files.deleteIfExists(file.get());
            }
        } catch (IOException | UncheckedIOException e) {
            LOG.warn("cannot note the members: {}", e.toString());
        }
    }
}
