package io.sluice.client.bench.queue;

import io.sluice.client.transport.Calls;
import java.net.URI;
import java.util.List;

/**
 * Another queue client to benchmark, such as the AWS SDK. It implements the calls to send a batch, to receive and to
 * delete a batch. Loaded by {@link java.util.ServiceLoader}, because its dependencies are not part of the command line.
 */
public interface ForeignClient extends Calls, AutoCloseable {
    /** Creates the standard queue that the calls use. */
    void createQueue(String name);

    void deleteQueue(String name);

    /** Number of receives that a receiver keeps in progress. */
    int receivesPerLane();

    /** Cancels calls in progress and closes all connections. */
    @Override
    void close();

    /** Creates clients; the service that is loaded. */
    interface Maker {
        /** Opens a client that distributes its calls over these nodes, at least one. */
        ForeignClient open(List<URI> endpoints);
    }
}
