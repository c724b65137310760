package io.sluice.peers;

import com.rabbitmq.client.Address;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.Delivery;
import com.rabbitmq.client.MessageProperties;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** RabbitMQ, with publisher confirms. Connects to the queue's leader, as Sluice's client does. */
final class QuorumQueue implements Broker {
    private final Connection consuming;
    private final List<Channel> publishers = new ArrayList<>();

    QuorumQueue(String address, int senders) throws IOException, TimeoutException {
        ConnectionFactory factory = new ConnectionFactory();
        consuming = factory.newConnection(Address.parseAddresses(address));
        Connection publishing = factory.newConnection(Address.parseAddresses(address));
        for (int i = 0; i < senders; i++) {
            publishers.add(publishing.createChannel());
            publishers.get(i).confirmSelect();
        }
        publishers.get(0).queueDeclare(NAME, true, false, false, Map.of("x-queue-type", "quorum"));
    }

    @Override
    public void send(int sender, List<byte[]> bodies) throws Exception {
        Channel channel = publishers.get(sender);
        for (byte[] body : bodies) {
            channel.basicPublish("", NAME, MessageProperties.MINIMAL_PERSISTENT_BASIC, body);
        }
        channel.waitForConfirmsOrDie(CALL.toMillis());
    }

    @Override
    public Callable<List<byte[]>> consumer(int number) throws IOException {
        BlockingQueue<Delivery> arrived = new ArrayBlockingQueue<>(PREFETCH);
        Channel channel = consuming.createChannel();
        channel.basicQos(PREFETCH);
        channel.basicConsume(NAME, (consumer, delivery) -> arrived.add(delivery), consumer -> {});
        return () -> take(channel, arrived);
    }

    private static List<byte[]> take(Channel channel, BlockingQueue<Delivery> arrived) throws Exception {
        Delivery first = arrived.poll(POLL.toMillis(), TimeUnit.MILLISECONDS);
        if (first == null) {
            return List.of();
        }
        List<Delivery> taken = new ArrayList<>(List.of(first));
        arrived.drainTo(taken);
        channel.basicAck(taken.get(taken.size() - 1).getEnvelope().getDeliveryTag(), true);
        return taken.stream().map(Delivery::getBody).toList();
    }

    @Override
    public void delete() throws IOException {
        publishers.get(0).queueDelete(NAME);
    }
}
