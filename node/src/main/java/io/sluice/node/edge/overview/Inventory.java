package io.sluice.node.edge.overview;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import io.sluice.node.model.ResourceName;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** The resources of an account. Long lists are kept for a few seconds, so that many open pages cost little. Blocks. */
final class Inventory {
    private static final int LONG_LIST = 500;
    private static final Duration KEPT = Duration.ofSeconds(5);
    private static final int BYTES_MAX = 24 << 20;
    private static final int ROW_BYTES = 300;
    private static final int READS_AHEAD = 64;

    private final Replicas replicas;
    private final String region;
    private final Cache<ResourceName, Listing> recent = CacheBuilder.newBuilder()
            .concurrencyLevel(1)
            .expireAfterWrite(KEPT)
            .maximumWeight(BYTES_MAX)
            .<ResourceName, Listing>weigher((key, listing) -> listing.bytes)
            .build();

    record Listing(List<Row> rows, boolean incomplete, int bytes) {}

    Inventory(Replicas replicas, String region) {
        this.replicas = replicas;
        this.region = region;
    }

    /** An empty name stands for all of the kind and the account. */
    Listing find(ResourceName name) {
        Listing listing = recent.getIfPresent(name);
        if (listing == null) {
            listing = read(name.name().isEmpty() ? replicas.names(name.kind(), name.account()) : List.of(name));
            if (listing.rows.size() > LONG_LIST) {
                recent.put(name, listing);
            }
        }
        return listing;
    }

    Listing failingDirectPuts(String account) {
        return new Listing(new RowReader(replicas, region, false).failingDirectPuts(account), false, 0);
    }

    void dropExpired() {
        recent.cleanUp();
    }

    private Listing read(List<ResourceName> names) {
        RowReader reader = new RowReader(replicas, region, names.size() == 1);
        List<Row> rows = new ArrayList<>();
        int bytes = 0;
        Deque<Supplier<Optional<Row>>> asked = new ArrayDeque<>();
        for (Iterator<ResourceName> rest = names.iterator(); rest.hasNext() || !asked.isEmpty(); ) {
            while (rest.hasNext() && asked.size() < READS_AHEAD) {
                asked.add(replicas.locate(rest.next()).map(reader::ask).orElse(Optional::empty));
            }
            Optional<Row> row = asked.remove().get();
            bytes += row.map(one -> ROW_BYTES
                            + one.summary().getSerializedSize()
                            + one.policy().length()
                            + one.tags().toString().length())
                    .orElse(0);
            if (bytes > BYTES_MAX) {
                return new Listing(rows, true, BYTES_MAX);
            }
            row.ifPresent(rows::add);
        }
        return new Listing(rows, reader.isIncomplete() || names.size() >= Replicas.RESOURCES_MAX, bytes);
    }
}
