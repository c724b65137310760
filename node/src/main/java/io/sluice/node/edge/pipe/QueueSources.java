package io.sluice.node.edge.pipe;

import io.sluice.api.v1.Message;
import io.sluice.node.edge.resource.LocatedResource;
import java.time.Duration;
import java.util.concurrent.Executor;

/** Opens queues as the sources of pipes. */
@FunctionalInterface
public interface QueueSources {
    /** @param consumer the name in the traces of messages */
    record Settings(int batchSize, Duration window, String consumer) {}

    /** Its messages have all their attributes. */
    Source<Message> open(LocatedResource queue, Settings settings, PipeHealth health, Executor serial);
}
