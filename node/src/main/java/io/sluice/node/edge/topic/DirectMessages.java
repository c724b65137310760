package io.sluice.node.edge.topic;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.api.v1.PublishRequest;
import io.sluice.api.v1.PublishResponse;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.api.call.ApiOperation;
import io.sluice.node.api.call.ErrorShape;
import io.sluice.node.api.encryption.PayloadCipher;
import io.sluice.node.api.message.Payloads;
import io.sluice.node.api.topic.EndpointRules;
import io.sluice.node.api.topic.MessageStructure;
import io.sluice.node.api.topic.PhoneNumbers;
import io.sluice.node.api.topic.PlatformArn;
import io.sluice.node.api.topic.PushPayloads;
import io.sluice.node.api.topic.Sms;
import io.sluice.node.api.topic.TopicErrors;
import io.sluice.node.command.TopicCommand;
import io.sluice.node.command.TopicReply;
import io.sluice.node.edge.topic.settings.Account;
import io.sluice.node.edge.topic.settings.TopicRouting;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.topic.AccountEntry;
import io.sluice.node.model.topic.Publication;
import io.sluice.record.v1.NotificationRecord;
import io.sluice.record.v1.PayloadRecord;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Publishes to a phone number or a device, without a topic. Such messages are stored and retried like all others. */
record DirectMessages(TopicRouting routing, EndpointRules providers, PayloadCipher cipher) {
    private static final int BYTES_MAX = 256 * 1024;

    static boolean isDirect(PublishRequest request) {
        return !request.getPhoneNumber().isEmpty() || request.getTargetArn().contains(":endpoint/");
    }

    /** The key that a structured message may have instead of the default. */
    String key(ApiCall call, PublishRequest request) {
        return request.getPhoneNumber().isEmpty()
                ? PlatformArn.device(routing.arns(), call, request.getTargetArn(), "TargetArn")
                        .platform()
                : MessageStructure.DEFAULT;
    }

    CompletableFuture<PublishResponse> publish(ApiCall call, PublishRequest request, Publication message) {
        TopicErrors.require(message.sizeBytes() <= BYTES_MAX, "Message too long");
        PayloadRecord payload = Payloads.parse(message.payload(), cipher);
        CompletableFuture<String> sent = request.getPhoneNumber().isEmpty()
                ? push(call, request.getRequestId(), request.getTargetArn(), payload)
                : text(
                        call,
                        request.getRequestId(),
                        request.getPhoneNumber(),
                        MessageStructure.resolve(payload, PhoneNumbers.PROTOCOL));
        return sent.thenApply(
                id -> PublishResponse.newBuilder().setMessageId(id).build());
    }

    CompletableFuture<String> text(ApiCall call, String requestId, String phone, PayloadRecord payload) {
        TopicErrors.require(
                PhoneNumbers.isValid(phone), "PhoneNumber Reason: " + phone + " is not valid to publish to");
        TopicErrors.require(payload.getBody().toStringUtf8().length() <= Sms.CHARS_MAX, "Message too long");
        TopicErrors.requireNone(providers.smsProblem(), "PhoneNumber");
        TopicErrors.require(
                payload.getAttributesList().stream()
                        .filter(attribute -> attribute.getName().equals(Sms.ORIGINATION_NUMBER))
                        .allMatch(attribute ->
                                providers.maySendFrom(attribute.getValue().toStringUtf8())),
                Sms.UNKNOWN_ORIGIN);
        return routing.account(call, "*")
                .thenCompose(account -> send(call, requestId, account, PhoneNumbers.PROTOCOL, phone, payload));
    }

    private CompletableFuture<String> push(ApiCall call, String requestId, String arn, PayloadRecord given) {
        PlatformArn device = PlatformArn.device(routing.arns(), call, arn, "TargetArn");
        PayloadRecord payload = MessageStructure.resolve(given, device.platform());
        String invalid =
                "Message Reason: Invalid notification for protocol " + device.platform() + ": Notification is ";
        ObjectNode notification = PushPayloads.of(device.platform(), payload)
                .orElseThrow(() -> TopicErrors.invalid(invalid + "malformed"));
        TopicErrors.require(PushPayloads.fits(device.platform(), notification), invalid + "too long");
        TopicErrors.requireNone(providers.pushProblem(device.platform()), "TargetArn");
        return routing.account(call, device.application().key())
                .thenCompose(account -> account.read(
                                device.key(), device.application().key())
                        .thenAccept(DirectMessages::requireEnabled)
                        .thenCompose(enabled ->
                                send(call, requestId, account, PlatformArn.PROTOCOL, device.key(), payload)));
    }

    private static void requireEnabled(List<AccountEntry> deviceAndApplication) {
        TopicErrors.require(
                deviceAndApplication.get(0).exists(),
                "TargetArn Reason: No endpoint found for the target arn specified");
        if (!PlatformArn.isEnabled(deviceAndApplication.get(1))) {
            throw new ApiFailure(ErrorShape.PLATFORM_APPLICATION_DISABLED, "Platform application is disabled");
        }
        if (!PlatformArn.isEnabled(deviceAndApplication.get(0))) {
            throw new ApiFailure(ErrorShape.ENDPOINT_DISABLED, "Endpoint is disabled");
        }
    }

    private CompletableFuture<String> send(
            ApiCall call,
            String requestId,
            Account account,
            String protocol,
            String destination,
            PayloadRecord payload) {
        Bytes addressed = new Bytes(payload.toByteArray())
                .concat(Payloads.suffix(NotificationRecord.newBuilder()
                        .setDestination(destination)
                        .build()));
        return account.open()
                .thenCompose(home -> routing.change(
                                call,
                                home,
                                requestId,
                                ApiOperation.PUBLISH,
                                new TopicCommand.SendDirect(home.id(), protocol, cipher.encrypt(addressed)))
                        .thenApply(reply -> ((TopicReply.Published) reply).numbers())
                        .thenApply(
                                numbers -> routing.messageIds().ofDelivery(home.id(), numbers.get(0), numbers.get(1))));
    }
}
