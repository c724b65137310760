package io.sluice.node.command.codec;

import io.sluice.node.command.Publication;
import io.sluice.node.command.Replay;
import io.sluice.node.command.Subscriber;
import io.sluice.node.command.SubscriptionVersion;
import io.sluice.node.command.TopicSettings;
import io.sluice.record.v1.PublicationRecord;
import io.sluice.record.v1.ReplayRecord;
import io.sluice.record.v1.SubscriberRecord;
import io.sluice.record.v1.SubscriptionVersionRecord;
import io.sluice.record.v1.TopicSettingsRecord;

/** Converts the values of topics to and from protobuf. */
public final class TopicCodec {
    private TopicCodec() {}

    public static TopicSettingsRecord toRecord(TopicSettings settings) {
        return TopicSettingsRecord.newBuilder()
                .setAccount(settings.account())
                .setName(settings.name())
                .addAllAttributes(NamedValuesCodec.toRecords(settings.attributes()))
                .build();
    }

    public static TopicSettings fromRecord(TopicSettingsRecord record) {
        return new TopicSettings(
                record.getAccount(), record.getName(), NamedValuesCodec.fromRecords(record.getAttributesList()));
    }

    public static SubscriptionVersionRecord toRecord(SubscriptionVersion version) {
        return SubscriptionVersionRecord.newBuilder()
                .setId(version.id())
                .setSubscriber(toRecord(version.subscriber()))
                .addAllAttributes(NamedValuesCodec.toRecords(version.attributes()))
                .setFrom(version.from())
                .setUntil(version.until())
                .build();
    }

    public static SubscriptionVersion fromRecord(SubscriptionVersionRecord record) {
        return new SubscriptionVersion(
                record.getId(),
                fromRecord(record.getSubscriber()),
                NamedValuesCodec.fromRecords(record.getAttributesList()),
                record.getFrom(),
                record.getUntil());
    }

    public static PublicationRecord toRecord(Publication publication) {
        return PublicationRecord.newBuilder()
                .setPayload(BytesCodec.wrap(publication.payload()))
                .setSizeBytes(publication.sizeBytes())
                .setGroupId(publication.groupId())
                .setDeduplicationId(publication.deduplicationId())
                .setByContent(publication.byContent())
                .build();
    }

    public static Publication fromRecord(PublicationRecord record) {
        return new Publication(
                BytesCodec.keep(record.getPayload()),
                record.getSizeBytes(),
                record.getGroupId(),
                record.getDeduplicationId(),
                record.getByContent());
    }

    public static SubscriberRecord toRecord(Subscriber subscriber) {
        return SubscriberRecord.newBuilder()
                .setOwner(subscriber.owner())
                .setPrincipal(subscriber.principal())
                .setProtocol(subscriber.protocol())
                .setEndpoint(subscriber.endpoint())
                .setSecret(subscriber.secret())
                .build();
    }

    public static Subscriber fromRecord(SubscriberRecord record) {
        return new Subscriber(
                record.getOwner(),
                record.getPrincipal(),
                record.getProtocol(),
                record.getEndpoint(),
                record.getSecret());
    }

    public static ReplayRecord toRecord(Replay replay) {
        return ReplayRecord.newBuilder()
                .setId(replay.id())
                .setSubscription(replay.subscription())
                .setNext(replay.next())
                .setEnd(replay.end())
                .setResumes(replay.resumes())
                .build();
    }

    public static Replay fromRecord(ReplayRecord record) {
        return new Replay(
                record.getId(), record.getSubscription(), record.getNext(), record.getEnd(), record.getResumes());
    }
}
