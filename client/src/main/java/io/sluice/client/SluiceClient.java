package io.sluice.client;

import io.sluice.client.transport.Transport;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * A client of a cluster; one per process is enough. It needs the address of at least one node, preferably of several.
 * Calls go to the leader when it is known and otherwise to any live node. They are retried with the same request id
 * until they are answered or their deadline has passed. Thread-safe.
 *
 * <pre>{@code
 * try (SluiceClient client = SluiceClient.builder("127.0.0.1:4565", "127.0.0.1:4575").build()) {
 *     client.queues().createQueue("orders");
 *     client.queues().send("orders", OutgoingMessage.of("hello"));
 * }
 * }</pre>
 */
public final class SluiceClient implements AutoCloseable {
    private final Transport transport;
    private final PromptCalls calls;
    private final QueueClient queues;
    private final TopicClient topics;
    private final DefinitionClient definitions;
    private final StreamClient streams;
    private final ConsumerGroupClient consumerGroups;
    private final PipeClient pipes;
    private final FirehoseClient firehose;
    private final GroupClient groups;
    private final DeliveryClient delivery;
    private final DeadLetterClient deadLetters;
    private final ServiceClient services;
    private final OverviewClient overview;
    private final AccountClient accounts;

    private SluiceClient(ClientConfig config) {
        this(config, Transports.open(config, config.addresses()));
    }

    SluiceClient(ClientConfig config, Transport transport) {
        this.transport = transport;
        this.calls = new PromptCalls(transport, config);
        this.queues = new QueueClient(calls, transport, config);
        this.services = new ServiceClient(calls);
        this.definitions = new DefinitionClient(services);
        this.topics = new TopicClient(calls, config.callbacks());
        this.streams = new StreamClient(calls, config.callbacks());
        this.consumerGroups = new ConsumerGroupClient(calls, transport);
        this.pipes = new PipeClient(calls);
        this.firehose = new FirehoseClient(calls);
        this.groups = new GroupClient(calls);
        this.delivery = new DeliveryClient(calls);
        this.deadLetters = new DeadLetterClient(calls);
        this.overview = new OverviewClient(services);
        this.accounts = new AccountClient(services);
    }

    /** Returns a builder with the defaults of {@link ClientConfig}. */
    public static Builder builder(String... addresses) {
        return new Builder(Arrays.asList(addresses));
    }

    /** Opens a client as {@code SLUICE_ENDPOINTS} and the other variables of the command line describe it. */
    public static SluiceClient fromEnvironment() {
        return open(ClientConfig.fromEnvironment(System.getenv()));
    }

    /** Opens a client with these settings. */
    public static SluiceClient open(ClientConfig config) {
        return new SluiceClient(config);
    }

    /** Returns the client for queues and their messages. */
    public QueueClient queues() {
        return queues;
    }

    public TopicClient topics() {
        return topics;
    }

    public StreamClient streams() {
        return streams;
    }

    /** Consumer groups of streams. */
    public ConsumerGroupClient consumerGroups() {
        return consumerGroups;
    }

    /** Pipes from streams and queues to queues and HTTP handlers. */
    public PipeClient pipes() {
        return pipes;
    }

    /** Delivery streams, which write records to buckets. */
    public FirehoseClient firehose() {
        return firehose;
    }

    /** Returns the client for message groups of FIFO queues. */
    public GroupClient groups() {
        return groups;
    }

    /** Returns the client that pauses queues and limits their delivery rate. */
    public DeliveryClient delivery() {
        return delivery;
    }

    /** Returns the client that inspects and redrives dead letters. */
    public DeadLetterClient deadLetters() {
        return deadLetters;
    }

    public DefinitionClient definitions() {
        return definitions;
    }

    /** What accounts store, and their quotas. */
    public AccountClient accounts() {
        return accounts;
    }

    /** Administration: nodes, tablets, access keys, roles, encryption, the tier and restores. */
    public ServiceClient services() {
        return services;
    }

    /** What the console shows. */
    public OverviewClient overview() {
        return overview;
    }

    /**
     * Waits for the messages that producers have buffered, and then closes all connections. Other calls in progress
     * fail with {@link SluiceException.Closed}.
     *
     * @throws SluiceException if a buffered message fails
     */
    @Override
    public void close() {
        try {
            calls.unfinishedSends().close(calls.callTimeout().plus(QueueSender.CLOSE_GRACE));
        } finally {
            transport.close();
        }
    }

    /** Builds a client with a {@link ClientConfig}. */
    public static final class Builder {
        private final List<String> addresses;
        private @Nullable Duration callTimeout;
        private @Nullable Duration attemptTimeout;
        private @Nullable Duration badFor;
        private @Nullable ClientTls tls;
        private @Nullable Executor callbacks;
        private @Nullable AccessCredentials credentials;

        private Builder(List<String> addresses) {
            this.addresses = new ArrayList<>(addresses);
        }

        /** Adds the gRPC address of a node, {@code host:port}. */
        public Builder address(String address) {
            addresses.add(address);
            return this;
        }

        /** See {@link ClientConfig#callTimeout}. */
        public Builder callTimeout(Duration timeout) {
            this.callTimeout = timeout;
            return this;
        }

        /** See {@link ClientConfig#attemptTimeout}. */
        public Builder attemptTimeout(Duration timeout) {
            this.attemptTimeout = timeout;
            return this;
        }

        /** See {@link ClientConfig#badFor}. */
        public Builder badFor(Duration time) {
            this.badFor = time;
            return this;
        }

        /** See {@link ClientConfig#tls}; by default it comes from the environment. */
        public Builder tls(ClientTls files) {
            this.tls = files;
            return this;
        }

        /** See {@link ClientConfig#credentials}; by default they come from the environment. */
        public Builder credentials(AccessCredentials known) {
            this.credentials = known;
            return this;
        }

        /** See {@link ClientConfig#callbacks}. */
        public Builder callbacks(Executor executor) {
            this.callbacks = executor;
            return this;
        }

        /** Opens the client. */
        public SluiceClient build() {
            ClientConfig defaults = ClientConfig.of(addresses);
            return new SluiceClient(new ClientConfig(
                    addresses,
                    callTimeout == null ? defaults.callTimeout() : callTimeout,
                    attemptTimeout == null ? defaults.attemptTimeout() : attemptTimeout,
                    defaults.backoffMin(),
                    defaults.backoffMax(),
                    badFor == null ? defaults.badFor() : badFor,
                    defaults.inboundBytesMax(),
                    tls == null ? defaults.tls() : Optional.of(tls),
                    credentials == null ? defaults.credentials() : Optional.of(credentials),
                    callbacks == null ? defaults.callbacks() : callbacks,
                    defaults.token()));
        }
    }
}
