package io.sluice.cluster.outputs;

import io.sluice.api.v1.DeleteAndSendEntry;
import io.sluice.api.v1.DeleteAndSendRequest;
import io.sluice.api.v1.Message;
import io.sluice.api.v1.MessageAttributeValue;
import io.sluice.api.v1.Output;
import java.util.List;
import java.util.stream.Stream;

/** Builds the requests that delete a message and send its outputs. */
public final class Outputs {
    private Outputs() {}

    public static Output.Builder toQueue(String queue, String body) {
        return Output.newBuilder().setQueueUrl(queue).setMessageBody(body);
    }

    public static Output.Builder toTopic(String topic, String body) {
        return Output.newBuilder().setTopicArn(topic).setMessageBody(body);
    }

    public static DeleteAndSendRequest request(String queue, String receipt, Output.Builder... outputs) {
        return DeleteAndSendRequest.newBuilder()
                .setQueueUrl(queue)
                .setReceiptHandle(receipt)
                .addAllOutputs(built(outputs))
                .build();
    }

    static DeleteAndSendEntry entry(Message message, Output.Builder... outputs) {
        return DeleteAndSendEntry.newBuilder()
                .setId(message.getBody())
                .setReceiptHandle(message.getReceiptHandle())
                .addAllOutputs(built(outputs))
                .build();
    }

    static MessageAttributeValue text(String value) {
        return MessageAttributeValue.newBuilder()
                .setDataType("String")
                .setStringValue(value)
                .build();
    }

    private static List<Output> built(Output.Builder... outputs) {
        return Stream.of(outputs).map(Output.Builder::build).toList();
    }
}
