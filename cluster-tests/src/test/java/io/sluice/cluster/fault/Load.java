package io.sluice.cluster.fault;

/** The loads that run through every round of a scenario, each with its own checker. */
enum Load implements Check {
    STANDARD("a standard queue loses nothing", QueueLoads::standard),
    FIFO("a FIFO queue keeps its message groups in order", QueueLoads::fifo),
    FAIR("a fair queue loses no tenant's message", QueueLoads::fair),
    ATTEMPTS("a repeated receive attempt gets its batch again", QueueLoads::attempts),
    BATCHES("a FIFO batch comes back as a whole", QueueLoads::batches),
    PURGE("a purge of a standard queue is a point in time", outage -> QueueLoads.purge(outage, false)),
    FIFO_PURGE("a purge of a FIFO queue is a point in time", outage -> QueueLoads.purge(outage, true)),
    DEAD_LETTERS("dead letters and moves keep each message in one place", QueueLoads::deadLetters),
    EVERY_OPERATION("each operation on queues still succeeds", QueueLoads::everyOperation),
    TOPIC("a standard topic delivers everything once", outage -> FanoutLoads.topic(outage, false)),
    FIFO_TOPIC("a FIFO topic delivers everything once and in order", outage -> FanoutLoads.topic(outage, true)),
    STREAM("each reader of a stream gets everything once and in order", FanoutLoads::stream);

    /** So many loads fit on two cores at their full rates; more of them share that. */
    private static final int AT_FULL_RATE = 4;

    private final String expectation;

    @SuppressWarnings("ImmutableEnumChecker") // the checks capture nothing
    private final Check check;

    Load(String expectation, Check check) {
        this.expectation = expectation;
        this.check = check;
    }

    String expectation() {
        return expectation;
    }

    @Override
    public void run(Outage outage) throws Exception {
        check.run(outage);
    }

    /** A load's share of the rate that it has alone. */
    static int shareOf(int rate, Outage outage) {
        return rate * AT_FULL_RATE / Math.max(AT_FULL_RATE, outage.checks());
    }
}
