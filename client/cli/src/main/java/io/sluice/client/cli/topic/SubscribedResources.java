package io.sluice.client.cli.topic;

import io.sluice.api.v1.DescribeStreamSummaryRequest;
import io.sluice.api.v1.StreamServiceGrpc;
import io.sluice.client.ClientConfig;
import io.sluice.client.SluiceClient;
import io.sluice.client.SluiceException;
import io.sluice.client.Transports;
import io.sluice.client.transport.CallFailure;
import io.sluice.client.transport.CallSpec;
import io.sluice.client.transport.Transport;
import java.util.List;
import java.util.concurrent.CompletionException;

/**
 * Looks up what a subscription names. A node takes any name, as AWS does, and would drop every message for a misspelt
 * one.
 */
record SubscribedResources(SluiceClient client, ClientConfig config) {
    private static final String QUEUE_ARN = "arn:[^:]*:sqs:[^:]*:([^:]*):(.*)";

    /** Returns the endpoint as a node takes it. Throws if it does not exist. */
    String endpoint(String protocol, String given) {
        switch (protocol) {
            case "sqs" -> {
                return queueArn(given);
            }
            case "kinesis" -> requireExisting(() -> describeStream(given));
            case "firehose" -> requireExisting(() -> client.firehose().describe(given.replaceFirst(".*/", "")));
            default -> {} // outside the cluster
        }
        return given;
    }

    /** Throws if the queue does not exist. */
    String queueArn(String queue) {
        if (!queue.startsWith("arn:")) {
            return lookUpArn(queue);
        }
        if (queue.matches(QUEUE_ARN)) {
            requireExisting(() -> lookUpArn(queue.replaceFirst(QUEUE_ARN, "/$1/$2")));
        }
        return queue;
    }

    private String lookUpArn(String nameOrUrl) {
        return client.queues().attributes(nameOrUrl, List.of("QueueArn")).getOrDefault("QueueArn", nameOrUrl);
    }

    /** A key may subscribe what it may not look up, such as a queue of another account. */
    private static void requireExisting(Runnable lookUp) {
        try {
            lookUp.run();
        } catch (SluiceException.Rejected rejected) {
            if (!rejected.code().startsWith("AccessDenied")) {
                throw rejected;
            }
        }
    }

    private void describeStream(String nameOrArn) {
        if (!nameOrArn.startsWith("arn:")) {
            client.streams().describe(nameOrArn);
            return;
        }
        var request = DescribeStreamSummaryRequest.newBuilder().setStreamArn(nameOrArn);
        try (Transport transport = Transports.open(config, config.addresses())) {
            transport
                    .call(
                            StreamServiceGrpc.getDescribeStreamSummaryMethod(),
                            request.build(),
                            CallSpec.prompt("", config.callTimeout()))
                    .join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof CallFailure.Rejected rejected
                    ? new SluiceException.Rejected(rejected.code(), String.valueOf(rejected.getMessage()))
                    : new SluiceException.Unavailable("cannot look up " + nameOrArn + ": " + e.getMessage());
        }
    }
}
