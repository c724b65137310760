package io.sluice.node.edge.queue;

import io.sluice.node.cluster.routing.Router;

/** Clusters in memory, for tests outside this package. */
public final class TestRouters {
    private TestRouters() {}

    /** A cluster without queues. */
    public static Router empty() {
        return new FakeRouter();
    }

    /** How many polls wait at such a cluster. */
    public static int parked(Router cluster) {
        return ((FakeRouter) cluster).parked();
    }
}
