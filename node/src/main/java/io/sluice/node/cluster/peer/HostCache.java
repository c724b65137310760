package io.sluice.node.cluster.peer;

import java.security.Security;

/**
 * Shortens the time for which looked-up addresses are kept. The JVM and gRPC would each keep one for 30 seconds. A
 * member that restarts at another address, as a pod does, could lead tablets for that long while nobody can call it.
 */
public final class HostCache {
    private static final String SECONDS = "2";
    private static final String FOUND = "networkaddress.cache.ttl";
    private static final String NOT_FOUND = "networkaddress.cache.negative.ttl";

    private HostCache() {}

    /** Must run before the first look-up. System properties of these names win. */
    public static void configure() {
        // gRPC reads the system's property, and the JVM the security property.
        System.getProperties().putIfAbsent(FOUND, SECONDS);
        Security.setProperty(FOUND, System.getProperty(FOUND));
        Security.setProperty(NOT_FOUND, System.getProperty(NOT_FOUND, SECONDS));
    }
}
