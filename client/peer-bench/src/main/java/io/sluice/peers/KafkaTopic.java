package io.sluice.peers;

import io.sluice.client.bench.load.Bodies;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** Kafka, flushing each append, with two readers of all records. Smaller batches make it about a third slower. */
final class KafkaTopic implements Broker {
    private static final int PARTITIONS = 12;
    private static final int BATCH_BYTES = 1 << 20;

    private final String topic = NAME + "-" + Bodies.newRun();
    private final String address;
    private final Admin admin;
    private final KafkaProducer<byte[], byte[]> producer;

    KafkaTopic(String address) throws InterruptedException, ExecutionException {
        this.address = address;
        admin = Admin.create(settings(Map.of()));
        NewTopic flushed = new NewTopic(topic, PARTITIONS, (short) REPLICAS)
                .configs(Map.of("flush.messages", "1", "min.insync.replicas", "2", "file.delete.delay.ms", "0"));
        admin.createTopics(List.of(flushed)).all().get();
        producer = new KafkaProducer<>(
                settings(
                        Map.of("acks", "all", "batch.size", BATCH_BYTES, "linger.ms", 100, "buffer.memory", 128 << 20)),
                new ByteArraySerializer(),
                new ByteArraySerializer());
    }

    private Map<String, Object> settings(Map<String, Object> special) {
        Map<String, Object> all = new HashMap<>(special);
        all.put("bootstrap.servers", address);
        return all;
    }

    @Override
    public int readers() {
        return 2;
    }

    @Override
    public void send(int sender, List<byte[]> bodies) throws InterruptedException, ExecutionException {
        for (Future<?> sent : bodies.stream()
                .map(body -> producer.send(new ProducerRecord<>(topic, body)))
                .toList()) {
            sent.get();
        }
    }

    @Override
    public Callable<List<byte[]>> consumer(int number) {
        KafkaConsumer<byte[], byte[]> reader = new KafkaConsumer<>(
                settings(Map.of("fetch.min.bytes", 4 * BATCH_BYTES, "max.partition.fetch.bytes", 4 * BATCH_BYTES)),
                new ByteArrayDeserializer(),
                new ByteArrayDeserializer());
        reader.assign(IntStream.range(0, PARTITIONS)
                .mapToObj(each -> new TopicPartition(topic, each))
                .toList());
        reader.seekToBeginning(reader.assignment());
        return () -> {
            List<byte[]> bodies = new ArrayList<>();
            reader.poll(POLL).forEach(record -> bodies.add(record.value()));
            return bodies;
        };
    }

    @Override
    public void delete() throws InterruptedException, ExecutionException {
        admin.deleteTopics(List.of(topic)).all().get();
    }
}
