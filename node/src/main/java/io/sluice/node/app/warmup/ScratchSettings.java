package io.sluice.node.app.warmup;

import com.google.common.net.InetAddresses;
import io.sluice.node.app.config.AccessSettings;
import io.sluice.node.app.config.ConfigLoader;
import io.sluice.node.app.config.MemberSettings;
import io.sluice.node.app.config.NodeConfig;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The configuration of a scratch cluster. It shares no file, key or port with the real node, and listens on loopback.
 * It uses TLS and access keys where the real node does, so that the same code is compiled, and so that other users of
 * the machine have no more access to this process than before.
 *
 * @param name random; the id of its root key, and part of the names of its nodes and resources
 * @param secret of its access keys
 * @param certificate empty unless its clients use TLS
 */
record ScratchSettings(String name, String secret, List<NodeConfig> nodes, Optional<ScratchCertificate> certificate) {
    static final String HOST = "127.0.0.1";

    private static final int NODES = 2;
    private static final int PORTS_PER_NODE = 3;

    /** Small buffers and few threads, and a quick end. */
    private static final Map<String, String> FIXED = Map.ofEntries(
            Map.entry("SLUICE_WARM_UP_MAX", "0s"),
            Map.entry("SLUICE_CLUSTER_DATA_TABLETS", "1"),
            Map.entry("SLUICE_STORAGE_OVERLAY_BYTES_MAX", "2MB"),
            Map.entry("SLUICE_STORAGE_BLOCK_CACHE_BYTES", "16MB"),
            Map.entry("SLUICE_STORAGE_WRITE_BUFFERS_BYTES_MAX", "8MB"),
            Map.entry("SLUICE_RAFT_SNAPSHOT_LOG_BYTES", "8MB"),
            Map.entry("SLUICE_RAFT_LOG_BYTES_KEPT", "16MB"),
            Map.entry("SLUICE_RAFT_REPLY_THREADS", "1"),
            Map.entry("SLUICE_RAFT_CLOSE_MAX", "0ms"),
            Map.entry("SLUICE_EDGE_STOP_TIME", "0ms"),
            Map.entry("SLUICE_EDGE_CONNECTIONS_MAX", "16"),
            Map.entry("SLUICE_HTTP_CONNECTIONS_MAX", "16"),
            Map.entry("SLUICE_HTTP_CONSOLE", "false"));

    static Path directory(NodeConfig real) {
        return real.dataDir().resolve("warm-up");
    }

    /** Writes the files that the configuration names. */
    static ScratchSettings create(NodeConfig real) throws IOException {
        Path directory = Files.createDirectories(directory(real));
        String name = "warmup" + randomHex(8);
        String secret = randomHex(20);
        Map<String, String> variables = new HashMap<>(FIXED);
        // RocksDB has one pool of threads for the whole process, which a smaller number would shrink.
        variables.put(
                "SLUICE_STORAGE_BACKGROUND_THREADS",
                Integer.toString(real.storage().backgroundThreads()));
        variables.put("SLUICE_CLUSTER_MEMBERS", members(name));
        if (real.access().mode() == AccessSettings.Mode.KEYS
                || !InetAddress.getByName(real.bindAddress()).isLoopbackAddress()) {
            Path rootKey = Files.writeString(directory.resolve("root.key"), name + ":" + secret);
            variables.put("SLUICE_ACCESS_MODE", "keys");
            variables.put("SLUICE_ACCESS_ROOT_KEY_FILE", rootKey.toString());
            Path sealing = Files.writeString(directory.resolve("sealing.key"), randomHex(32));
            variables.put("SLUICE_ACCESS_SEALING_FILE", sealing.toString());
        }
        Optional<ScratchCertificate> certificate = addTls(real, directory, variables);
        List<NodeConfig> nodes = new ArrayList<>();
        for (int node = 0; node < NODES; node++) {
            variables.put("SLUICE_NODE_ID", name + "-" + node);
            variables.put("SLUICE_DATA_DIR", directory.resolve("node-" + node).toString());
            nodes.add(new ConfigLoader(variables).load(Optional.empty()));
        }
        return new ScratchSettings(name, secret, nodes, certificate);
    }

    /** The node that a round calls. */
    MemberSettings member(int round) {
        return nodes.get(round % NODES).self();
    }

    boolean needsKeys() {
        return nodes.get(0).access().mode() == AccessSettings.Mode.KEYS;
    }

    /** Id of the key that calls queues, topics and streams. */
    String userKeyId() {
        return name + "user";
    }

    /** Returns the certificate if clients need it. */
    private static Optional<ScratchCertificate> addTls(NodeConfig real, Path directory, Map<String, String> variables)
            throws IOException {
        if (!real.tls().servesClients() && !real.tls().servesPeers()) {
            return Optional.empty();
        }
        ScratchCertificate certificate = ScratchCertificate.create(directory, HOST);
        String certificateFile = certificate.certificateFile().toString();
        String keyFile = certificate.keyFile().toString();
        if (real.tls().servesPeers()) {
            variables.put("SLUICE_TLS_PEER_CERTIFICATE_FILE", certificateFile);
            variables.put("SLUICE_TLS_PEER_KEY_FILE", keyFile);
            variables.put("SLUICE_TLS_PEER_CA_FILE", certificateFile);
        }
        if (!real.tls().servesClients()) {
            return Optional.empty();
        }
        variables.put("SLUICE_TLS_CERTIFICATE_FILE", certificateFile);
        variables.put("SLUICE_TLS_KEY_FILE", keyFile);
        return Optional.of(certificate);
    }

    private static String members(String name) throws IOException {
        List<Integer> ports = freePorts(NODES * PORTS_PER_NODE);
        return IntStream.range(0, NODES)
                .mapToObj(node -> member(name + "-" + node, ports.subList(node * PORTS_PER_NODE, ports.size())))
                .collect(Collectors.joining(", ", "[", "]"));
    }

    private static String member(String id, List<Integer> ports) {
        return "{id: %s, host: %s, grpcPort: %s, httpPort: %s, peerPort: %s}"
                .formatted(id, HOST, ports.get(0), ports.get(1), ports.get(2));
    }

    private static List<Integer> freePorts(int count) throws IOException {
        List<ServerSocket> sockets = new ArrayList<>();
        try {
            while (sockets.size() < count) {
                sockets.add(new ServerSocket(0, 1, InetAddresses.forString(HOST)));
            }
            return sockets.stream().map(ServerSocket::getLocalPort).toList();
        } finally {
            for (ServerSocket socket : sockets) {
                socket.close();
            }
        }
    }

    private static String randomHex(int bytes) {
        byte[] random = new byte[bytes];
        new SecureRandom().nextBytes(random);
        return HexFormat.of().formatHex(random);
    }
}
