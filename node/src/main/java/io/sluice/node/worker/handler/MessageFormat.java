package io.sluice.node.worker.handler;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.api.v1.Message;
import io.sluice.node.api.resource.Arn;
import io.sluice.node.api.resource.Names;
import io.sluice.node.api.stream.HandlerSettings;
import java.util.List;

/** The three forms in which a queue's messages are posted. They must have been received with all attributes. */
public record MessageFormat(String region, HandlerSettings settings) implements RequestFormat<Message> {
    @Override
    public Request encode(List<Message> messages) throws UnfitItem {
        return switch (settings.format()) {
            case HandlerSettings.LAMBDA -> LambdaEvents.of(messages, this::record);
            case HandlerSettings.LAMBDA_SNS -> LambdaEvents.of(List.of(SnsRecords.of(messages.get(0))), same -> same);
            default ->
                new Request(
                        SqsdHeaders.of(messages.get(0), settings.source().name(), settings.contentType()),
                        messages.get(0).getBodyBytes().toByteArray(),
                        1);
        };
    }

    private ObjectNode record(Message message) {
        ObjectNode json = LambdaEvents.object()
                .put("messageId", message.getMessageId())
                .put("receiptHandle", message.getReceiptHandle())
                .put("body", message.getBody());
        message.getAttributesMap().forEach(json.putObject("attributes")::put);
        LambdaEvents.withAttributes(json, message);
        if (message.getMessageAttributesCount() > 0) {
            json.put("md5OfMessageAttributes", message.getMd5OfMessageAttributes());
        }
        return json.put("md5OfBody", message.getMd5OfBody())
                .put("eventSource", "aws:sqs")
                .put("eventSourceARN", Arn.of(region, settings.source()))
                .put("awsRegion", region);
    }

    /** On a standard queue a message group is a tenant, and has no order. */
    @Override
    public ItemKey key(Message message) {
        boolean fifo = Names.isFifo(settings.source().name());
        return new ItemKey(message.getMessageId(), fifo ? message.getAttributesOrDefault("MessageGroupId", "") : "");
    }

    @Override
    public boolean isLambda() {
        return !settings.format().equals(HandlerSettings.PLAIN);
    }
}
