package io.sluice.node.worker.topic;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.node.api.secret.StoredSecrets;
import io.sluice.node.api.topic.PhoneNumbers;
import io.sluice.node.api.topic.PlatformArn;
import io.sluice.node.api.topic.PlatformCredentials;
import io.sluice.node.api.topic.Push;
import io.sluice.node.api.topic.PushPayloads;
import io.sluice.node.api.topic.Sms;
import io.sluice.node.edge.topic.settings.Account;
import io.sluice.node.model.Downtimes;
import io.sluice.node.model.topic.AccountEntry;
import io.sluice.node.model.topic.Subscriber;
import io.sluice.node.worker.outbound.Answer;
import io.sluice.node.worker.outbound.Providers;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Sends SMS and push notifications with the settings that the subscriber's account has at that moment, and notes
 * numbers and devices that are gone.
 */
record MobileSender(SendingTopic topic, Subscriber subscriber) {
    private static final long CALL_NANOS = TimeUnit.SECONDS.toNanos(10);

    CompletableFuture<Answer> text(OutboundMessage message) {
        String phone = PhoneNumbers.normalized(destination(message));
        Providers providers = topic.parts().providers();
        String name = topic.settings().attribute("DisplayName");
        String text = (name.isEmpty() ? "" : name.toUpperCase(Locale.ROOT) + "> ")
                + message.payload().getBody().toStringUtf8();
        return account()
                .read(PhoneNumbers.OPTED_OUT + phone, PhoneNumbers.SETTINGS)
                .thenCompose(entries -> {
                    if (entries.get(0).exists() || text.length() > Sms.CHARS_MAX) {
                        return refused(
                                entries.get(0).exists()
                                        ? "the number has opted out"
                                        : "an SMS has at most " + Sms.CHARS_MAX + " characters");
                    }
                    Optional<String> number = message.attribute(Sms.ORIGINATION_NUMBER);
                    if (number.isPresent() && !providers.maySendFrom(number.get())) {
                        return refused(Sms.UNKNOWN_ORIGIN);
                    }
                    String from = number.or(() ->
                                    message.attribute("AWS.SNS.SMS.SenderID").filter(Sms::isSenderId))
                            .or(() -> Optional.ofNullable(
                                            entries.get(1).attributes().get(PhoneNumbers.SENDER_ID))
                                    .filter(Sms::isSenderId))
                            .orElse(providers.smsSender());
                    return providers
                            .send(new Sms(message.id(), phone, from, text))
                            .thenCompose(answer -> ifGone(answer, entries.get(0), Map.of("OptedOut", "true")));
                });
    }

    CompletableFuture<Answer> push(OutboundMessage message) {
        PlatformArn device = PlatformArn.ofStored(destination(message));
        Downtimes downtimes = topic.parts().router().downtimes();
        long runningMillis = downtimes.runningMillis(topic.parts().clockMillis().getAsLong());
        long ageSeconds = Math.max(0, runningMillis - downtimes.runningMillis(message.millis())) / 1000;
        Optional<Long> secondsLeft =
                timeToLiveSeconds(device.platform(), message).map(seconds -> seconds - ageSeconds);
        if (secondsLeft.orElse(0L) < 0) {
            return refused("its time to live is over");
        }
        return account().read(device.key(), device.application().key()).thenCompose(entries -> {
            if (!entries.stream().allMatch(PlatformArn::isEnabled)) {
                return refused("the endpoint or its application is disabled or deleted");
            }
            Optional<Map<String, String>> application =
                    new PlatformCredentials(topic.parts().seal()).opened(subscriber.owner(), entries.get(1));
            Optional<ObjectNode> payload = PushPayloads.of(device.platform(), message.payload());
            if (payload.isEmpty()) {
                return refused("the text for " + device.platform() + " is not a JSON object");
            }
            if (application.isEmpty()) {
                return CompletableFuture.completedFuture(Answer.of(
                        Answer.Verdict.TEMPORARY,
                        0,
                        "the application cannot log in, because " + StoredSecrets.UNREADABLE));
            }
            Push push = new Push(
                    device.platform(),
                    application.get(),
                    entries.get(0).attribute(PlatformArn.TOKEN),
                    payload.get(),
                    appleHeaders(message),
                    secondsLeft);
            return topic.parts()
                    .providers()
                    .send(push)
                    .thenCompose(answer -> ifGone(answer, entries.get(0), Map.of(PlatformArn.ENABLED, "false")));
        });
    }

    /** Leaves an entry alone that has changed since, such as a device with a new token. */
    private CompletableFuture<Answer> ifGone(Answer answer, AccountEntry used, Map<String, String> change) {
        if (answer.verdict() != Answer.Verdict.GONE) {
            return CompletableFuture.completedFuture(answer);
        }
        return account()
                .update(used.key(), now -> now.equals(used) ? now.with(change) : now)
                .thenApply(done -> answer);
    }

    private String destination(OutboundMessage message) {
        return subscriber.endpoint().isEmpty()
                ? message.payload().getNotification().getDestination()
                : subscriber.endpoint();
    }

    private Account account() {
        return new Account(topic.parts().router(), subscriber.owner(), System.nanoTime() + CALL_NANOS);
    }

    private static CompletableFuture<Answer> refused(String reason) {
        return CompletableFuture.completedFuture(Answer.refused(reason));
    }

    private static Optional<Long> timeToLiveSeconds(String platform, OutboundMessage message) {
        return Stream.of(platform.replace("GCM", "FCM"), platform)
                .flatMap(name -> message.attribute("AWS.SNS.MOBILE." + name + ".TTL").stream())
                .filter(text -> text.matches("\\d{1,9}"))
                .findFirst()
                .map(Long::valueOf);
    }

    /** The headers that attributes such as AWS.SNS.MOBILE.APNS.PUSH_TYPE ask for. */
    private static Map<String, String> appleHeaders(OutboundMessage message) {
        Map<String, String> headers = new HashMap<>();
        for (String name : List.of("PUSH_TYPE", "PRIORITY", "TOPIC", "COLLAPSE_ID")) {
            message.attribute("AWS.SNS.MOBILE.APNS." + name)
                    .filter(value -> value.matches("[!-~]{1,200}"))
                    .ifPresent(value ->
                            headers.put("apns-" + name.toLowerCase(Locale.ROOT).replace('_', '-'), value));
        }
        return headers;
    }
}
