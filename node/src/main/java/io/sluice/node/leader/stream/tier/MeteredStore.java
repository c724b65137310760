package io.sluice.node.leader.stream.tier;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.sluice.node.model.JournalBatch;
import io.sluice.node.model.stream.TierBlock;
import io.sluice.objects.ObjectStore;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Counts the requests to the tier. */
public final class MeteredStore implements AutoCloseable {
    private final Optional<ObjectStore> store;
    private final MeterRegistry meters;

    private interface Request<R> {
        R send(ObjectStore to) throws IOException;
    }

    /** Without a store, every request fails. */
    public MeteredStore(Optional<ObjectStore> store, MeterRegistry meters) {
        this.store = store;
        this.meters = meters;
        for (String operation : List.of("put", "get", "list", "delete", "check", "mark")) {
            Stream.of("ok", "failed").forEach(outcome -> requests(operation, outcome));
        }
    }

    public boolean isConfigured() {
        return store.isPresent();
    }

    void put(String key, byte[] content) throws IOException {
        counted("put", to -> {
            to.put(key, content);
            return true;
        });
    }

    List<JournalBatch> read(TierBlock block) throws IOException {
        return counted("get", to -> TierObject.decode(block, to.get(block.object(), block.offset(), block.size())));
    }

    byte[] get(String key) throws IOException {
        return counted("get", to -> to.get(key));
    }

    /** Whether the block's object exists and is long enough. */
    boolean has(TierBlock block) throws IOException {
        return ifPresent(to -> to.get(block.object(), block.offset() + block.size() - 1L, 1))
                .filter(last -> last.length > 0)
                .isPresent();
    }

    /** Whether the block exists, and has its checksum. */
    boolean isIntact(TierBlock block) throws IOException {
        byte[] bytes = find(block).orElse(new byte[0]);
        try {
            TierObject.decode(block, bytes);
            return true;
        } catch (IOException damaged) {
            return false;
        }
    }

    /** The bytes of a block, unchecked; empty if its object is missing. */
    Optional<byte[]> find(TierBlock block) throws IOException {
        return ifPresent(to -> to.get(block.object(), block.offset(), block.size()));
    }

    Optional<String> findText(String key) throws IOException {
        return ifPresent(to -> to.get(key)).map(bytes -> new String(bytes, StandardCharsets.UTF_8));
    }

    void putText(String key, String text) throws IOException {
        counted("mark", to -> {
            to.put(key, text.getBytes(StandardCharsets.UTF_8));
            return true;
        });
    }

    private Optional<byte[]> ifPresent(Request<byte[]> get) throws IOException {
        return counted("check", to -> {
            try {
                return Optional.of(get.send(to));
            } catch (ObjectStore.Missing e) {
                return Optional.empty();
            }
        });
    }

    List<String> list(String folder) throws IOException {
        return counted("list", to -> to.list(folder));
    }

    void delete(String key) throws IOException {
        counted("delete", to -> {
            to.delete(key);
            return true;
        });
    }

    @Override
    public void close() {
        store.ifPresent(ObjectStore::close);
    }

    private <R> R counted(String operation, Request<R> request) throws IOException {
        try {
            R result = request.send(store.orElseThrow(() -> new IOException("tier.location is not set on this node")));
            requests(operation, "ok").increment();
            return result;
        } catch (IOException e) {
            requests(operation, "failed").increment();
            throw e;
        }
    }

    private Counter requests(String operation, String outcome) {
        return Counter.builder("sluice.tier.requests")
                .tags("operation", operation, "outcome", outcome)
                .description("requests to the tier; a get of a damaged block counts as failed")
                .register(meters);
    }
}
