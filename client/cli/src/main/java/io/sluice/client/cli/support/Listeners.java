package io.sluice.client.cli.support;

import io.sluice.client.SluiceException;
import io.sluice.client.transport.Address;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Checks whether any node accepts connections. Calls are retried until their deadline, because a cluster may briefly
 * have no leader; this check avoids that wait when no node is running.
 */
final class Listeners {
    private static final long PATIENCE_MILLIS = 1_000;

    private Listeners() {}

    /**
     * Returns as soon as one address accepts a connection or its state remains unclear.
     *
     * @throws SluiceException.Unavailable when every address refuses the connection or has an unknown host
     */
    static void require(List<Address> addresses) {
        List<String> refused = new ArrayList<>();
        try (Selector selector = Selector.open()) {
            try {
                if (anyTakes(selector, addresses, refused)) {
                    return;
                }
            } finally {
                for (SelectionKey key : selector.keys()) {
                    key.channel().close();
                }
            }
        } catch (IOException unknown) {
            return; // Ignore; the call itself will report the problem.
        }
        throw new SluiceException.Unavailable(String.join(", ", refused));
    }

    private static boolean anyTakes(Selector selector, List<Address> addresses, List<String> refused)
            throws IOException {
        for (Address address : addresses) {
            if (begin(selector, address, refused)) {
                return true;
            }
        }
        long untilNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(PATIENCE_MILLIS);
        while (refused.size() < addresses.size()) {
            long leftMillis = TimeUnit.NANOSECONDS.toMillis(untilNanos - System.nanoTime());
            if (leftMillis <= 0 || anyConnects(selector, leftMillis, refused)) {
                return true;
            }
        }
        return false;
    }

    /** Starts to connect; returns true when the connection is already established. */
    private static boolean begin(Selector selector, Address address, List<String> refused) throws IOException {
        InetSocketAddress socket = new InetSocketAddress(address.host(), address.port());
        if (socket.isUnresolved()) {
            refused.add("unknown host " + address.host());
            return false;
        }
        SocketChannel channel = SocketChannel.open();
        channel.configureBlocking(false);
        channel.register(selector, SelectionKey.OP_CONNECT, address);
        try {
            return channel.connect(socket);
        } catch (IOException refusal) {
            refused.add(nobody(channel, address));
            return false;
        }
    }

    private static boolean anyConnects(Selector selector, long millis, List<String> refused) throws IOException {
        selector.select(millis);
        for (SelectionKey key : List.copyOf(selector.selectedKeys())) {
            selector.selectedKeys().remove(key);
            SocketChannel channel = (SocketChannel) key.channel();
            try {
                if (channel.finishConnect()) {
                    return true;
                }
            } catch (IOException refusal) {
                refused.add(nobody(channel, (Address) key.attachment()));
            }
        }
        return false;
    }

    private static String nobody(SocketChannel channel, Address address) throws IOException {
        channel.close();
        return "cannot connect to " + address;
    }
}
