package io.sluice.node.app;

/**
 * Sizes the buffer pools of Netty. Batches travel in buffers of up to 1 MiB, so gRPC's chunks
 * of 2 MiB would be allocated, zeroed and freed all the time. Two arenas keep the larger chunks within the node's
 * direct memory, whatever the number of processors.
 */
final class NettyPools {
    /** A chunk has 2^10 pages of 8 KiB. */
    private static final String CHUNK_ORDER = "10";

    private static final String ARENAS = "2";

    private NettyPools() {}

    /** Must run before Netty is loaded. Properties from the command line win. */
    static void configure() {
        System.getProperties().putIfAbsent("io.netty.allocator.maxOrder", CHUNK_ORDER);
        System.getProperties().putIfAbsent("io.netty.allocator.numDirectArenas", ARENAS);
    }
}
