package io.sluice.node.app.tls;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.sluice.node.app.config.TlsSettings;
import io.sluice.node.edge.EdgeTls;
import io.sluice.node.raft.api.PeerTls;
import io.sluice.node.raft.api.PlaintextWindow;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Optional;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The certificates that a node presents to clients and to peers. A thread checks the files periodically. New
 * certificates apply from the next handshake on; invalid ones are logged, and the current ones stay in use.
 */
public final class NodeTls implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(NodeTls.class);

    private final Optional<TlsMaterial> clients;
    private final Optional<TlsMaterial> peers;
    private final Optional<EdgeTls> edge;
    private final Duration interval;
    private final ScheduledThreadPoolExecutor watch;

    private NodeTls(
            Optional<TlsMaterial> clients, Optional<TlsMaterial> peers, Optional<EdgeTls> edge, Duration interval) {
        this.clients = clients;
        this.peers = peers;
        this.edge = edge;
        this.interval = interval;
        this.watch = new ScheduledThreadPoolExecutor(1, task -> {
            Thread thread = new Thread(task, "certificate-watch");
            thread.setDaemon(true);
            return thread;
        });
    }

    /**
     * Loads all certificates and keys.
     *
     * @param memberHosts names or addresses of all nodes; a peer's certificate must name one of them
     * @throws TlsException if a file cannot be used; the message names the file and the problem
     */
    public static NodeTls load(TlsSettings settings, Supplier<Collection<String>> memberHosts) throws TlsException {
        Optional<TlsMaterial> clients = Optional.empty();
        Optional<EdgeTls> edge = Optional.empty();
        Optional<TlsMaterial> peers = Optional.empty();
        if (settings.servesClients()) {
            Optional<Path> authorities = Optional.of(settings.clientCaFile())
                    .filter(file -> !file.isEmpty())
                    .map(Path::of);
            TlsMaterial material = new TlsMaterial(
                    "clients",
                    Path.of(settings.certificateFile()),
                    Path.of(settings.keyFile()),
                    authorities,
                    certificate -> {}, // the caller's identity and permissions are checked for each call
                    false);
            material.read();
            clients = Optional.of(material);
            edge = Optional.of(new EdgeTls(
                    material.keys(),
                    authorities.map(file -> material.trust()),
                    settings.clientCertificates() == TlsSettings.ClientCertificates.REQUIRED));
        }
        if (settings.servesPeers()) {
            TlsMaterial material = new TlsMaterial(
                    "peers",
                    Path.of(settings.peerCertificate()),
                    Path.of(settings.peerKey()),
                    Optional.of(Path.of(settings.peerCaFile())),
                    new MemberNames(memberHosts),
                    true);
            material.read();
            peers = Optional.of(material);
        }
        return new NodeTls(clients, peers, edge, settings.checkInterval());
    }

    /** TLS of the public ports; empty for plaintext. */
    public Optional<EdgeTls> edge() {
        return edge;
    }

    /** TLS between nodes with the certificates of an authority; empty if there is none. */
    public Optional<PeerTls> peers() {
        return peers.map(
                material -> new PeerTls(material.keys(), material.trust(), new PlaintextWindow(System::nanoTime)));
    }

    /** Starts to check the files periodically, and registers gauges for expiry and unusable files. */
    public void watch(MeterRegistry meters) {
        materials().forEach(material -> {
            Gauge.builder("sluice.tls.certificate.expiry", material, held -> held.expiryMillis() / 1_000.0)
                    .description("When the certificate in use ends, as seconds since 1970")
                    .baseUnit("seconds")
                    .tag("use", material.use())
                    .register(meters);
            Gauge.builder("sluice.tls.files.bad", material, held -> held.bad() ? 1 : 0)
                    .description("1 while the files of certificates hold something that cannot be used")
                    .tag("use", material.use())
                    .register(meters);
            sayInUse(material);
        });
        if (materials().findAny().isPresent()) {
            var unused = watch.scheduleWithFixedDelay(
                    () -> materials().forEach(NodeTls::read),
                    interval.toMillis(),
                    interval.toMillis(),
                    TimeUnit.MILLISECONDS);
        }
    }

    private Stream<TlsMaterial> materials() {
        return Stream.concat(clients.stream(), peers.stream());
    }

    private static void read(TlsMaterial material) {
        try {
            if (material.read() == WatchedFiles.Outcome.TAKEN) {
                sayInUse(material);
            }
        } catch (TlsException refused) {
            LOG.atError()
                    .addKeyValue("use", material.use())
                    .addKeyValue("reason", refused.getMessage())
                    .log("new certificate files are invalid, keeping the current certificate");
        } catch (RuntimeException bug) {
            LOG.atError()
                    .setCause(bug)
                    .addKeyValue("use", material.use())
                    .log("cannot check the certificate files for changes");
        }
    }

    private static void sayInUse(TlsMaterial material) {
        LOG.atInfo()
                .addKeyValue("use", material.use())
                .addKeyValue("files", material.names())
                .addKeyValue("until", Instant.ofEpochMilli(material.expiryMillis()))
                .log("certificate in use");
    }

    @Override
    public void close() {
        watch.shutdownNow();
    }
}
