package io.sluice.node.api.encryption;

import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.api.call.ErrorShape;
import io.sluice.node.cluster.placement.RelocationCatalog;
import io.sluice.node.cluster.routing.Router;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.model.catalog.EncryptionKeys;
import io.sluice.node.model.catalog.KnownTablet;
import io.sluice.node.model.catalog.Relocation;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** Lets repeated calls continue one {@link KeySurvey}. Thread-safe. */
public final class KeySurveys {
    private static final long STEP_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final long IDLE_NANOS_MAX = TimeUnit.MINUTES.toNanos(2);

    private static final long RELOCATION_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private final Router router;
    private @Nullable KeySurvey running;
    private EncryptionKeys keys = EncryptionKeys.NONE;
    private Optional<Relocation> relocation = Optional.empty();
    private long usedNanos;

    public KeySurveys(Router router) {
        this.router = router;
    }

    /** Searches for a few seconds, and returns the survey if it has ended. Otherwise throws, with its progress. */
    public synchronized KeySurvey complete(CatalogReply.Cluster cluster) {

        KeySurvey survey = running;
        if (survey == null
                || !keys.equals(cluster.encryptionKeys())
                || System.nanoTime() - usedNanos > IDLE_NANOS_MAX) {
            relocation = lastRelocation();
            if (relocation.filter(Relocation::isActive).isPresent()) {
                throw waitForRelocation();
            }
            survey = new KeySurvey(
                    router, cluster.tablets().stream().map(KnownTablet::tablet).toList());
            running = survey;
            keys = cluster.encryptionKeys();
        }
        usedNanos = System.nanoTime();
        if (!survey.advance(usedNanos + STEP_NANOS)) {
            throw new ApiFailure(
                    ErrorShape.SEARCH_IN_PROGRESS,
                    (survey.bytes() >> 20) + " MiB searched for uses of keys so far. Repeat the call to go on.");
        }
        running = null;
        // A relocation takes rows from a tablet that was still to be read to one that is done, even in both passes.
        if (!relocation.equals(lastRelocation())) {
            throw waitForRelocation();
        }
        return survey;
    }

    /** The pause keeps a caller that repeats at once from spinning. */
    private ApiFailure waitForRelocation() {
        running = null;
        LockSupport.parkNanos(RELOCATION_PAUSE_NANOS);
        return new ApiFailure(
                ErrorShape.SEARCH_IN_PROGRESS,
                "The search for uses of keys begins again when no queue is relocating. Repeat the call to go on.");
    }

    private Optional<Relocation> lastRelocation() {
        return new RelocationCatalog(router)
                .last(System.nanoTime() + STEP_NANOS)
                .join();
    }
}
