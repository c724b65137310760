package io.sluice.peers;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;

/** A temporary queue or topic with three replicas on another product. */
interface Broker {
    String NAME = "comparison";
    int REPLICAS = 3;

    /** Messages that a queue's consumer may hold, as in Sluice's benchmark with 512 sends in flight. */
    int PREFETCH = 1024;

    Duration CALL = Duration.ofSeconds(30);
    Duration POLL = Duration.ofMillis(500);

    /** Returns when all are acknowledged. Each sender has one thread. */
    void send(int sender, List<byte[]> bodies) throws Exception;

    /** Opens a consumer; each call of the result acknowledges and returns what has arrived. */
    Callable<List<byte[]>> consumer(int number) throws Exception;

    /** How many of the consumers get each message. */
    default int readers() {
        return 1;
    }

    void delete() throws Exception;
}
