package io.sluice.node.cluster;

import com.google.common.base.Splitter;
import io.sluice.node.model.Format;
import io.sluice.node.model.NodeId;
import io.sluice.node.storage.file.SmallFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Properties;

/**
 * Which cluster this node's data directory belongs to, and how far its founding has progressed. Stored in a small file
 * in the data directory, replaced atomically and fsynced. It keeps a node with a wiped disk from voting.
 *
 * @param clusterId the cluster's id
 * @param nodeId the node that owns the directory
 * @param phase progress of the founding
 * @param incarnation identifies this directory among all that the node has had; empty for a founding member
 * @param format newest format of the release that founded the cluster; tablets get it without being finalized
 * @param founders the members until the first change, whatever the configuration lists by then; empty while they are
 *     not known, as in a directory of an earlier release, and on a node that was added
 */
record Identity(String clusterId, String nodeId, Phase phase, String incarnation, int format, List<String> founders) {
    private static final String FILE = "identity.properties";

    Identity(String clusterId, String nodeId, Phase phase, String incarnation, int format) {
        this(clusterId, nodeId, phase, incarnation, format, List.of());
    }

    /** Progress of the cluster's founding on this node. */
    enum Phase {
        /** The directory is new, and this node waits for a running cluster to admit it. */
        WAITING,
        /** This node is founding the cluster and has not informed all other members yet. */
        FOUNDING,
        /** All founding members know the cluster. */
        FORMED,
        /** This node has created its replica of the catalog. */
        JOINED
    }

    static Optional<Identity> read(Path directory) {
        Path file = directory.resolve(FILE);
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        Properties properties = new Properties();
        try (var in = Files.newBufferedReader(file, StandardCharsets.UTF_8)) {
            properties.load(in);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + file, e);
        }
        String phase = properties.getProperty("phase", "");
        String format = properties.getProperty("format", String.valueOf(Format.FIRST));
        boolean whole = format.matches("[0-9]{1,9}")
                && properties.containsKey("cluster")
                && properties.containsKey("node")
                && Arrays.stream(Phase.values()).anyMatch(known -> known.name().equals(phase));
        if (!whole) {
            throw new IllegalStateException(file + " is damaged: it must hold the lines cluster=ID, node=NODE and"
                    + " phase=JOINED, where ID is as in the same file of every other node, and NODE is this node's id");
        }
        return Optional.of(new Identity(
                properties.getProperty("cluster"),
                properties.getProperty("node"),
                Phase.valueOf(phase),
                properties.getProperty("incarnation", ""),
                Integer.parseInt(format),
                Splitter.on(',').omitEmptyStrings().splitToList(properties.getProperty("founders", ""))));
    }

    void write(Path directory) {
        String text = "cluster=" + clusterId + "\nnode=" + nodeId + "\nphase=" + phase + "\nincarnation=" + incarnation
                + "\nformat=" + format + "\nfounders=" + String.join(",", founders) + "\n";
        Path file = directory.resolve(FILE);
        try {
            Files.createDirectories(directory);
            SmallFile.write(file, text);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + file, e);
        }
    }

    Identity with(Phase next) {
        return new Identity(clusterId, nodeId, next, incarnation, format, founders);
    }

    Identity foundedBy(List<NodeId> nodes) {
        return new Identity(
                clusterId,
                nodeId,
                phase,
                incarnation,
                format,
                nodes.stream().map(NodeId::value).toList());
    }

    static Identity founding(String clusterId, NodeId node, Phase phase) {
        return new Identity(clusterId, node.value(), phase, "", Format.NEWEST);
    }
}
