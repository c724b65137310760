package io.sluice.node.app;

import com.google.common.collect.Maps;
import io.micrometer.core.instrument.MeterRegistry;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.sluice.api.v1.DescribeTierResponse;
import io.sluice.node.app.config.TierSettings;
import io.sluice.node.app.tasks.PeriodicTasks;
import io.sluice.node.leader.stream.tier.ClusterBlocks;
import io.sluice.node.leader.stream.tier.MeteredStore;
import io.sluice.node.leader.stream.tier.ObjectOperations;
import io.sluice.node.leader.stream.tier.Ownership;
import io.sluice.node.leader.stream.tier.StoreIdentity;
import io.sluice.node.leader.stream.tier.Tier;
import io.sluice.node.leader.stream.tier.TierDuty;
import io.sluice.node.leader.stream.tier.TierPolicy;
import io.sluice.node.leader.stream.tier.TierReader;
import io.sluice.node.leader.stream.tier.TierScrubber;
import io.sluice.node.leader.stream.tier.TierTask;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.TabletId;
import io.sluice.peer.v1.StatusResponse;
import io.sluice.peer.v1.TierStatus;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Opens the tier, and starts the tasks that use it. */
record TierSetup(TierReader reader, ObjectOperations objects, DescribeTierResponse description) {
    private static final Logger LOG = LoggerFactory.getLogger(TierSetup.class);

    static TierSetup start(
            TierSettings settings,
            Path dataDir,
            ReplicationServices.Running running,
            MeterRegistry meters,
            ShutdownSequence shutdown)
            throws StartException {
        MeteredStore store = new MeteredStore(settings.openStore(), meters);
        shutdown.add("tier", store::close);
        Tier tier = tier(settings, dataDir, running, store);
        ObjectOperations objects = new ObjectOperations(tier, running.clock()::millis);
        TierDuty duty = new TierDuty(running.tablets(), tier, running.tierReport());
        duty.measure(meters);
        if (store.isConfigured()) {
            // Threads of their own, because all may wait for a store that hangs.
            PeriodicTasks tasks = new PeriodicTasks(LOG);
            shutdown.add("tier-rounds", tasks::close);
            duty.tasks().forEach((name, task) -> tasks.every(TierDuty.ROUND_MILLIS, name, task));
            TierScrubber scrubber = new TierScrubber(objects, dataDir.resolve("tier-scrub.txt"));
            tasks.every(TierScrubber.ROUND_MILLIS, "tier-scrub", new TierTask("scrub", running.tierReport(), () -> {
                if (running.tablets().leads(TabletId.CATALOG)) {
                    scrubber.round();
                }
            }));
        } else {
            running.tierReport().markStarted();
        }
        ExecutorService readers =
                Executors.newFixedThreadPool(TierReader.THREADS, new DefaultThreadFactory("tier-reader", true));
        shutdown.add("tier-readers", readers::shutdownNow);
        return new TierSetup(
                new TierReader(store, readers),
                objects,
                DescribeTierResponse.newBuilder()
                        .setLocation(settings.location())
                        .setS3Endpoint(settings.s3Endpoint())
                        .setClusterId(tier.policy().clusterId())
                        .build());
    }

    private static Tier tier(
            TierSettings settings, Path dataDir, ReplicationServices.Running running, MeteredStore store)
            throws StartException {
        String clusterId = running.logEnds().clusterId();
        ClusterBlocks blocks = new ClusterBlocks(running.router());
        var policy = new TierPolicy(
                clusterId, settings.adoptedClusters(), settings.deleteDelay().toMillis());
        String location = settings.location() + (settings.s3Endpoint().isEmpty() ? "" : " at " + settings.s3Endpoint());
        var place = new StoreIdentity.Place(clusterId, running.members().self(), location, dataDir.resolve("tier.txt"));
        try {
            return new Tier(
                    store,
                    policy,
                    new StoreIdentity(place, store, blocks, running.tierReport(), () -> peers(running)),
                    new Ownership(policy, store, blocks, running.clock()::millis),
                    blocks,
                    running.cipher()::encryptor);
        } catch (IOException e) {
            throw new StartException(ExitCode.DATA_DIR, "cannot read " + place.file(), e);
        }
    }

    private static Map<NodeId, TierStatus> peers(ReplicationServices.Running running) {
        Map<NodeId, StatusResponse> statuses = running.statusPoll().latest();
        statuses.keySet().retainAll(running.members().voters());
        statuses.remove(running.members().self());
        return Maps.transformValues(statuses, StatusResponse::getTier);
    }
}
