package io.sluice.examples;

import io.sluice.client.SluiceClient;
import io.sluice.client.StreamConsumer;
import io.sluice.client.StreamConsumerOptions;
import io.sluice.client.StreamRecord;
import io.sluice.client.preset.Recommended;

/** Prints its share of the stream readings, as a member of the consumer group monitor. */
public final class Monitor {
    public static void main(String[] args) {
        StreamConsumerOptions options =
                StreamConsumerOptions.of("readings", "monitor").withDeadLetters("readings-dead", 3);
        try (SluiceClient client = Recommended.client();
                StreamConsumer member = client.consumerGroups().consume(options, shard -> Monitor::print)) {
            Runtime.getRuntime().addShutdownHook(new Thread(member::close));
            member.await();
        }
    }

    /** A record for which this throws three times becomes a dead letter. */
    private static void print(StreamRecord record) {
        System.out.println(record.partitionKey() + " reads " + Integer.parseInt(record.text()));
    }
}
