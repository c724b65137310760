package io.sluice.node.app.warmup;

import io.sluice.node.app.config.EdgeSettings;
import java.util.List;

/** The names of the resources in a scratch cluster. Each caller has its own queue, so that none takes from another. */
record ScratchResources(String prefix, EdgeSettings edge) {
    static final String SHARD = "shardId-000000000000";

    ScratchResources(ScratchSettings settings) {
        this(settings.name(), settings.nodes().get(0).edge());
    }

    List<String> queues() {
        return List.of(standardQueue(), fifoQueue(), consumedQueue(), subscribedQueue(), httpQueue());
    }

    String standardQueue() {
        return prefix + "-standard";
    }

    String fifoQueue() {
        return prefix + ".fifo";
    }

    String consumedQueue() {
        return prefix + "-consumed";
    }

    String subscribedQueue() {
        return prefix + "-subscribed";
    }

    String httpQueue() {
        return prefix + "-http";
    }

    String stream() {
        return prefix;
    }

    String topicArn() {
        return arn("sns", prefix);
    }

    String subscribedQueueArn() {
        return arn("sqs", subscribedQueue());
    }

    /** Lets the topic send to its queue. */
    String subscriberPolicy() {
        return """
                {"Version": "2012-10-17", "Statement": [{"Effect": "Allow", "Action": "sqs:SendMessage",
                "Principal": {"Service": "sns.amazonaws.com"}, "Resource": "%s"}]}""".formatted(subscribedQueueArn());
    }

    private String arn(String service, String name) {
        return String.join(":", "arn:aws", service, edge.region(), edge.accountId(), name);
    }
}
