package io.sluice.node.worker.topic;

import com.google.protobuf.ByteString;
import io.sluice.node.api.filter.Field;
import io.sluice.node.api.filter.FilterPolicy;
import io.sluice.node.api.message.Digests;
import io.sluice.node.api.message.JsonObjects;
import io.sluice.node.api.message.Notifications;
import io.sluice.node.api.message.Payloads;
import io.sluice.node.api.topic.MessageStructure;
import io.sluice.node.api.topic.Publications;
import io.sluice.node.leader.topic.Fanout;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.DeliveryItem;
import io.sluice.node.model.JournalBatch;
import io.sluice.node.model.topic.Subscriber;
import io.sluice.node.model.topic.SubscriptionVersion;
import io.sluice.record.v1.NotificationRecord;
import io.sluice.record.v1.PayloadRecord;
import io.sluice.record.v1.StoredRecord;
import io.sluice.record.v1.StoredRecords;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A published message during one round of delivery. Each form of it is parsed, built and signed once. One thread
 * at a time builds them, all before the round sends anything.
 */
final class OpenedMessage implements Fanout.Message {
    private static final int RAW_ATTRIBUTES_MAX = 10;
    private static final int RECORD_BYTES_MAX = 1 << 20;
    private static final Digests DIGESTS = new Digests();

    private final SendingTopic topic;
    private final List<Options> options;
    private final JournalBatch stored;
    private final PayloadRecord payload;
    private final boolean replayed;
    private final Map<String, PayloadRecord> byKey = new HashMap<>();
    private final Map<Scope, Optional<Field>> parsed = new HashMap<>();
    private final Map<Form, DeliveryItem> items = new HashMap<>();

    /**
     * What a route asks of messages.
     *
     * @param bare whether it is a queue that gets no envelope
     * @param key its key in a structured message
     */
    record Options(@Nullable FilterPolicy filter, boolean filtersBody, boolean bare, boolean signed, String key) {}

    private record Scope(String key, boolean body) {}

    private record Form(String key, boolean bare, boolean signed) {}

    OpenedMessage(SendingTopic topic, List<Options> options, JournalBatch stored, boolean replayed) {
        this.topic = topic;
        this.options = options;
        this.stored = stored;
        this.replayed = replayed;
        this.payload = Payloads.parse(stored.records(), topic.parts().cipher());
    }

    @Override
    public String id() {
        return topic.messageIds().of(topic.id(), stored.first());
    }

    @Override
    public long millis() {
        return stored.millis();
    }

    @Override
    public boolean matches(Fanout.Route route) {
        Options wanted = options.get(route.index());
        FilterPolicy filter = wanted.filter();
        return filter == null
                || parsed.computeIfAbsent(
                                new Scope(key(wanted), wanted.filtersBody()),
                                scope -> scope.body
                                        ? Field.ofBody(text(scope.key).getBody().toStringUtf8())
                                        : Field.ofAttributes(payload.getAttributesList().stream()
                                                .map(Payloads::attribute)
                                                .toList()))
                        .filter(filter::matches)
                        .isPresent();
    }

    @Override
    public Optional<String> obstacle(Fanout.Route route) {
        if (options.get(route.index()).bare() && payload.getAttributesCount() > RAW_ATTRIBUTES_MAX) {
            return Optional.of("a raw message for a queue has more than " + RAW_ATTRIBUTES_MAX + " attributes");
        }
        return route.subscription().subscriber().isStream() && data(route).size() > RECORD_BYTES_MAX
                ? Optional.of("with its envelope the message is larger than a record may be")
                : Optional.empty();
    }

    @Override
    public DeliveryItem item(Fanout.Route route) {
        Options wanted = options.get(route.index());
        return items.computeIfAbsent(new Form(key(wanted), wanted.bare(), wanted.signed()), this::build);
    }

    @Override
    public long number() {
        return stored.first();
    }

    @Override
    public BigInteger hashKey() {
        return new BigInteger(1, DIGESTS.ofBody(partitionKey().toByteArray()));
    }

    @Override
    public Bytes record(Fanout.Route route) {
        return topic.parts()
                .cipher()
                .encrypt(new Bytes(StoredRecords.newBuilder()
                        .addRecords(StoredRecord.newBuilder()
                                .setPartitionKey(partitionKey())
                                .setData(data(route)))
                        .build()
                        .toByteArray()));
    }

    private ByteString partitionKey() {
        return ByteString.copyFromUtf8(payload.getGroupId().isEmpty() ? id() : payload.getGroupId());
    }

    private ByteString data(Fanout.Route route) {
        ByteString body = Payloads.open(
                        item(route).payload().concat(route.suffix()),
                        topic.parts().cipher())
                .getBody();
        boolean oneLine = route.subscription().subscriber().protocol().equals(Subscriber.FIREHOSE)
                && route.subscription().attribute(SubscriptionVersion.RAW).isEmpty();
        return oneLine ? ByteString.copyFromUtf8(JsonObjects.parseValue(body.toStringUtf8()) + "\n") : body;
    }

    private String key(Options wanted) {
        return payload.getNotification().getStructured() ? wanted.key() : "";
    }

    private PayloadRecord text(String key) {
        return key.isEmpty() ? payload : byKey.computeIfAbsent(key, any -> MessageStructure.resolve(payload, key));
    }

    private DeliveryItem build(Form form) {
        PayloadRecord text = text(form.key);
        NotificationRecord.Builder fields = NotificationRecord.newBuilder().setTopicArn(topic.arn());
        if (!form.bare) {
            fields.setMessageId(id())
                    .setSequenceNumber(Publications.sequenceNumber(
                            topic.settings().isFifo(), topic.messageIds(), topic.id(), stored.first()))
                    .setMillis(stored.millis())
                    .setReplayed(replayed);
        }
        if (form.signed) {
            Map<String, String> signed = new HashMap<>(Map.of(
                    "Type",
                    "Notification",
                    "MessageId",
                    id(),
                    "TopicArn",
                    topic.arn(),
                    "Message",
                    text.getBody().toStringUtf8(),
                    "Timestamp",
                    Notifications.timestamp(stored.millis())));
            if (!text.getNotification().getSubject().isEmpty()) {
                signed.put("Subject", text.getNotification().getSubject());
            }
            fields.setSignatureVersion(topic.signatureVersion())
                    .setCertificateUrl(topic.certificateUrl())
                    .setSignature(topic.parts().signer().sign(topic.signatureVersion(), signed));
        }
        Bytes bytes =
                form.key.isEmpty() ? stored.records() : topic.parts().cipher().encrypt(new Bytes(text.toByteArray()));
        return new DeliveryItem(stored.first(), bytes.concat(Payloads.suffix(fields.build())), payload.getGroupId());
    }
}
