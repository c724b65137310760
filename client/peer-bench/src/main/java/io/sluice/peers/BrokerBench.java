package io.sluice.peers;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.sluice.client.bench.fanout.FanoutLoad;
import io.sluice.client.bench.fanout.FanoutOptions;
import io.sluice.client.bench.fanout.FanoutResult;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Prints what {@code sluice bench topic --verify -o json} prints, for another broker. */
@Command(name = "broker-bench")
public final class BrokerBench implements Callable<Integer> {
    private static final int MESSAGE_BYTES = 1024;
    private static final int DRAIN_SECONDS = 45;

    enum Product {
        RABBITMQ,
        NATS,
        KAFKA
    }

    @Parameters(index = "0")
    private Product product;

    @Parameters(index = "1")
    private String address;

    @Option(names = "--senders")
    private int senders;

    @Option(names = "--batch")
    private int batch;

    @Option(names = "--rate")
    private int rate;

    @Option(names = "--warmup")
    private int warmupSeconds;

    @Option(names = "--secs")
    private int seconds;

    private BrokerBench() {}

    public static void main(String[] args) {
        System.setProperty("logback.configurationFile", "io/sluice/client/cli/logback.xml");
        System.exit(new CommandLine(new BrokerBench()).execute(args));
    }

    @Override
    public Integer call() throws Exception {
        FanoutOptions options =
                new FanoutOptions(senders, batch, MESSAGE_BYTES, rate, warmupSeconds, seconds, DRAIN_SECONDS, true);
        Broker broker = switch (product) {
            case RABBITMQ -> new QuorumQueue(address, senders);
            case NATS -> new JetStreamQueue(address);
            case KAFKA -> new KafkaTopic(address);
        };
        try (FanoutLoad load = FanoutLoad.start(new BrokerTarget(broker), options)) {
            FanoutResult result = load.await(System.err::println);
            System.out.println(new ObjectMapper().writeValueAsString(result.describe()));
            return result.isClean() ? 0 : 1;
        }
    }
}
