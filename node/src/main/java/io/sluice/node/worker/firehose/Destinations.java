package io.sluice.node.worker.firehose;

import io.sluice.api.v1.ChannelDescription;
import io.sluice.api.v1.DeliveryStreamDescription;
import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.api.stream.DestinationRules;
import io.sluice.node.api.stream.StreamErrors;
import io.sluice.node.model.Format;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.stream.OwnedPipe;
import io.sluice.node.model.stream.PipeResource;
import io.sluice.node.worker.firehose.bucket.Buckets;
import io.sluice.node.worker.firehose.format.HiveSchema;
import io.sluice.node.worker.firehose.format.RecordRules;

/** Compiles the stored settings of delivery streams and channels. Settings are valid if they compile. */
public record Destinations(FirehoseDestinations deliveryStreams, Buckets buckets) implements DestinationRules {
    Destination compile(OwnedPipe owned, PipeResource.Version version, RecordRules rules) {
        return owned.pipe().isOf(ResourceKind.CHANNEL)
                ? ChannelDestinations.compile(version, rules)
                : deliveryStreams.compile(owned, version, rules);
    }

    @Override
    public void checkDeliveryStream(ResourceName name, DeliveryStreamDescription settings, int format) {
        // Keys must have room for any later version.
        deliveryStreams
                .compile(name, settings, Integer.MAX_VALUE, RecordRules.STRICT)
                .requireBuckets(buckets, name.account());
        if (format < Format.STRICT_VALUES && !compiles(name, settings, RecordRules.EXACT)) {
            throw StreamErrors.invalid(
                    "The partition query or a timestamp format is not yet understood by every node: it needs format "
                            + Format.STRICT_VALUES + ". Finalize the upgrade.");
        }
    }

    private boolean compiles(ResourceName name, DeliveryStreamDescription settings, RecordRules rules) {
        try {
            var unused = deliveryStreams.compile(name, settings, Integer.MAX_VALUE, rules);
            return true;
        } catch (ApiFailure tooNew) {
            return false;
        }
    }

    @Override
    public void checkChannel(ChannelDescription settings) {
        var unused = ChannelDestinations.compile(settings, RecordRules.STRICT);
    }

    @Override
    public void requireBuckets(String account, ChannelDescription settings) {
        ChannelDestinations.compile(settings, RecordRules.STRICT).requireBuckets(buckets, account);
    }

    @Override
    public void checkColumns(String columns) {
        HiveSchema.parse(columns);
    }
}
