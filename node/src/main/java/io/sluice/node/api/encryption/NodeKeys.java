package io.sluice.node.api.encryption;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.sluice.node.model.catalog.EncryptionKeys;
import io.sluice.node.storage.file.SmallFile;
import io.sluice.peer.v1.StatusResponse;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The keys of this node: those in its file, and those that the cluster uses. The ids of the latter are copied to the
 * data directory, because the catalog goes back in time after a crash. Thread-safe.
 */
public final class NodeKeys {
    public static final long RELOAD_MILLIS = 1_000;

    private static final Logger LOG = LoggerFactory.getLogger(NodeKeys.class);

    private final Optional<Path> keyFile;
    private final Path usedFile;
    private final PayloadCipher cipher = new PayloadCipher();

    private final List<String> lostKeys;

    /** A key in use that leaves the file by mistake keeps working until the process ends. */
    private final Map<String, DataKey> loaded = new HashMap<>();

    private volatile List<String> held = List.of();
    private volatile EncryptionKeys used = EncryptionKeys.NONE;
    private volatile String fileError = "";
    private volatile boolean confirmed;
    private volatile Optional<String> problem = Optional.empty();

    /** Throws if the file is unusable, or lacks a key that this node's data needs. */
    public NodeKeys(Optional<Path> keyFile, List<String> lostKeys, Path dataDir) throws IOException {
        this.lostKeys = lostKeys;
        this.keyFile = keyFile;
        this.usedFile = dataDir.resolve("encryption.txt");
        if (Files.exists(usedFile)) {
            List<String> lines = Files.readAllLines(usedFile);
            if (lines.size() < 2 || !lines.get(0).matches("\\d{1,18}")) {
                throw new IOException(usedFile + " is damaged; delete it");
            }
            used = new EncryptionKeys(Long.parseLong(lines.get(0)), lines.subList(1, lines.size()));
        }
        load();
    }

    /** Reads the file again. A bad one changes nothing, and is reported by {@link #notice}. */
    public synchronized void reload() {
        try {
            load();
            problem = Optional.empty();
        } catch (IOException e) {
            if (problem.isEmpty()) {
                LOG.error("this node would not start again: {}", e.getMessage());
            }
            problem = Optional.of("this node would not start again: " + e.getMessage());
        }
    }

    /** Follows the catalog. Throws if a key is missing; the node must then stop. */
    public synchronized void follow(EncryptionKeys recorded) throws IOException {
        if (recorded.epoch() > used.epoch()) {
            reload();
            requireAll(recorded.ids(), loaded.keySet());
            use(recorded);
            SmallFile.write(usedFile, recorded.epoch() + "\n" + String.join("\n", recorded.ids()) + "\n");
            used = recorded;
            LOG.info("encrypting new data key={}", recorded.active().orElseThrow());
        }
    }

    /** Whether this node must ask the catalog's leader before it writes in the clear: its own replica may be behind. */
    public boolean needsConfirmation() {
        return keyFile.isPresent() && !confirmed && used.active().isEmpty();
    }

    /** Follows what the catalog's leader has said since this node started. */
    public synchronized void confirm(EncryptionKeys recorded) throws IOException {
        follow(recorded);
        confirmed = true;
        use(used);
    }

    public PayloadCipher cipher() {
        return cipher;
    }

    public Optional<String> notice() {
        return problem;
    }

    public void addTo(StatusResponse.Builder status) {
        status.addAllHeldKeys(held)
                .addAllUsedKeys(used.ids())
                .setKeyFileError(fileError)
                .addAllLostKeys(lostKeys);
        cipher.failures().addTo(status);
    }

    public void measure(MeterRegistry meters) {
        Gauge.builder("sluice.encryption.active", () -> used.active().isPresent() ? 1 : 0)
                .description("1 if this node encrypts new messages and records")
                .register(meters);
        Gauge.builder("sluice.encryption.file.bad", () -> problem.isPresent() ? 1 : 0)
                .description("1 while the key file is unreadable or lacks a key that is in use")
                .register(meters);
    }

    private void use(EncryptionKeys keys) {
        Optional<String> obstacle = keys.active().isEmpty() && needsConfirmation()
                ? Optional.of("this node does not know yet whether the cluster encrypts")
                : keys.active()
                        .filter(id -> !loaded.containsKey(id))
                        .map(id -> "the active key " + id + " is lost; run 'sluice encryption activate'");
        cipher.use(loaded, keys.active(), obstacle);
    }

    private Map<String, DataKey> readFile() throws IOException {
        try {
            Map<String, DataKey> read = keyFile.isPresent() ? KeyFile.read(keyFile.get(), loaded) : Map.of();
            fileError = "";
            return read;
        } catch (IOException e) {
            fileError = String.valueOf(e.getMessage());
            throw e;
        }
    }

    private void load() throws IOException {
        Map<String, DataKey> read = readFile();
        read.forEach(loaded::putIfAbsent);
        requireAll(used.ids(), loaded.keySet());
        loaded.keySet().removeIf(id -> !read.containsKey(id) && !used.ids().contains(id));
        use(used);
        held = List.copyOf(read.keySet());
        requireAll(used.ids(), read.keySet());
    }

    private void requireAll(List<String> needed, Set<String> present) throws IOException {
        List<String> missing = needed.stream()
                .filter(id -> !present.contains(id) && !lostKeys.contains(id))
                .toList();
        if (!missing.isEmpty()) {
            throw new IOException("the cluster's data needs the encryption keys " + missing + ", but "
                    + keyFile.map(file -> file + " has " + present).orElse("encryption.keyFile is not set")
                    + "; to run without what they encrypt, name them in encryption.lostKeys");
        }
    }
}
