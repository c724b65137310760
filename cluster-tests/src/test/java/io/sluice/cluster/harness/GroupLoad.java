package io.sluice.cluster.harness;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.client.PipeClient;
import io.sluice.client.SluiceClient;
import io.sluice.client.SluiceException;
import io.sluice.client.StartPosition;
import io.sluice.client.StreamConsumer;
import io.sluice.client.StreamConsumerOptions;
import io.sluice.cluster.check.GroupHistory;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/** Writes a stream that two members of a group and a pipe read, and counts its writes in an item table. */
public final class GroupLoad implements AutoCloseable {
    private static final Duration PAUSE = Duration.ofSeconds(2);
    private static final String GROUP = "g";

    private final SluiceClient client;
    private final String name;
    private final String queue;
    private final NumberedRecords records;
    private final GroupHistory history = new GroupHistory();
    private final StopSignal stop = new StopSignal();
    private final List<StreamConsumer> members;
    private final CompletableFuture<Void> writing;

    public GroupLoad(Cluster cluster, SluiceClient client, String name) {
        this.client = client;
        this.name = name;
        this.queue = name + ".fifo";
        this.records = new NumberedRecords(client, name, 2);
        cluster.createQueue(queue, Map.of("FifoQueue", "true"));
        client.pipes()
                .create(
                        PipeClient.Source.ofStream(name),
                        PipeClient.Definition.toQueue("p", queue),
                        StartPosition.oldest());
        ItemCounter counter = new ItemCounter(cluster, name);
        counter.createTable();
        this.members = Stream.of("a", "b")
                .map(member -> client.consumerGroups()
                        .consume(
                                StreamConsumerOptions.of(name, GROUP)
                                        .withName(member)
                                        .withErrors(expected -> {}),
                                history.processors(member)))
                .toList();
        this.writing = CompletableFuture.runAsync(
                () -> {
                    do {
                        records.put();
                        assertThat(counter.increment())
                                .isEqualTo(records.numbers().size());
                    } while (!stop.within(PAUSE));
                },
                task -> new Thread(task, "group-load").start());
    }

    /** Ends the writes, waits for the readers, checks what they got, and deletes stream and queue. */
    public void finish() {
        stop.stop();
        writing.join();
        Awaitility.await("the group and the pipe of " + name)
                .atMost(Cluster.HEALTHY_WITHIN)
                .ignoreExceptionsInstanceOf(SluiceException.class)
                .until(() -> Stream.of(GROUP, "pipe:p")
                        .allMatch(group ->
                                client.consumerGroups().describe(name, group).lagRecords() == 0));
        members.forEach(StreamConsumer::close);
        history.check(NumberedRecords.KEYS, records.numbers());
        records.checkPiped(queue);
        System.out.println(name + ": " + records.numbers().size() + " numbers consumed, piped and counted");
        client.streams().deleteStream(name);
        client.queues().deleteQueue(queue);
    }

    @Override
    public void close() {
        stop.stop();
        members.forEach(StreamConsumer::stop);
    }
}
