package io.sluice.node.command.codec;

import io.sluice.node.command.DeliveryLimits;
import io.sluice.node.command.DeliverySettings;
import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.QueueReply;
import io.sluice.node.command.Rate;
import io.sluice.node.command.ThrottleReason;
import io.sluice.node.model.ResourceId;
import io.sluice.record.v1.DeliveryDescribedRecord;
import io.sluice.record.v1.DeliveryLimitsRecord;
import io.sluice.record.v1.DeliveryRecord;
import io.sluice.record.v1.RateRecord;
import io.sluice.record.v1.ReplyRecord;
import io.sluice.record.v1.SetDeliveryRecord;
import java.util.Optional;

/** Encodes delivery settings and limits in commands, replies and rows. */
public final class DeliveryCodec {
    private DeliveryCodec() {}

    public static DeliveryRecord toRecord(DeliverySettings delivery) {
        DeliveryRecord.Builder record = DeliveryRecord.newBuilder()
                .setPausedMillis(delivery.pausedMillis())
                .setPaidMicros(delivery.paidMicros());
        if (!delivery.limits().equals(DeliveryLimits.NONE)) {
            record.setLimits(toRecord(delivery.limits()));
        }
        return record.build();
    }

    /** An empty record means the AWS behaviour: not paused and without limits. */
    public static DeliverySettings fromRecord(DeliveryRecord record) {
        return new DeliverySettings(record.getPausedMillis(), fromRecord(record.getLimits()), record.getPaidMicros());
    }

    private static DeliveryLimitsRecord toRecord(DeliveryLimits limits) {
        DeliveryLimitsRecord.Builder record = DeliveryLimitsRecord.newBuilder().setInFlight(limits.inFlightMax());
        limits.rate().ifPresent(rate -> record.setRate(toRecord(rate)));
        limits.groupRate().ifPresent(rate -> record.setGroupRate(toRecord(rate)));
        return record.setGroupInFlight(limits.groupInFlightMax()).build();
    }

    private static DeliveryLimits fromRecord(DeliveryLimitsRecord record) {
        return new DeliveryLimits(
                record.hasRate() ? Optional.of(fromRecord(record.getRate())) : Optional.empty(),
                record.getInFlight(),
                record.hasGroupRate() ? Optional.of(fromRecord(record.getGroupRate())) : Optional.empty(),
                record.getGroupInFlight());
    }

    private static RateRecord toRecord(Rate rate) {
        return RateRecord.newBuilder()
                .setMessages(rate.messages())
                .setSeconds(rate.seconds())
                .build();
    }

    private static Rate fromRecord(RateRecord record) {
        return new Rate(record.getMessages(), record.getSeconds());
    }

    static SetDeliveryRecord toRecord(QueueCommand.SetDelivery command) {
        SetDeliveryRecord.Builder record =
                SetDeliveryRecord.newBuilder().setQueue(command.queue().value());
        command.paused().ifPresent(record::setPaused);
        command.limits().ifPresent(limits -> record.setLimits(toRecord(limits)));
        return record.build();
    }

    static QueueCommand.SetDelivery fromRecord(SetDeliveryRecord record) {
        return new QueueCommand.SetDelivery(
                new ResourceId(record.getQueue()),
                record.hasPaused() ? Optional.of(record.getPaused()) : Optional.empty(),
                record.hasLimits() ? Optional.of(fromRecord(record.getLimits())) : Optional.empty());
    }

    static ReplyRecord toRecord(QueueReply.DeliveryDescribed reply) {
        return ReplyRecord.newBuilder()
                .setDeliveryDescribed(DeliveryDescribedRecord.newBuilder()
                        .setDelivery(toRecord(reply.delivery()))
                        .setWithheld(reply.reason().number())
                        .setNextMillis(reply.nextMillis()))
                .build();
    }

    static QueueReply.DeliveryDescribed fromRecord(DeliveryDescribedRecord record) {
        return new QueueReply.DeliveryDescribed(
                fromRecord(record.getDelivery()), ThrottleReason.of(record.getWithheld()), record.getNextMillis());
    }
}
