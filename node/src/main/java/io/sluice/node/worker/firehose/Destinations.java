package io.sluice.node.worker.firehose;

import io.sluice.api.v1.ChannelDescription;
import io.sluice.api.v1.DeliveryStreamDescription;
import io.sluice.node.edge.stream.group.DestinationRules;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.stream.OwnedPipe;
import io.sluice.node.model.stream.PipeResource;
import io.sluice.node.worker.firehose.bucket.Buckets;
import io.sluice.node.worker.firehose.format.HiveSchema;

/** Compiles the stored settings of delivery streams and channels. Settings are valid if they compile. */
public record Destinations(FirehoseDestinations deliveryStreams, Buckets buckets) implements DestinationRules {
    Destination compile(OwnedPipe owned, PipeResource.Version version) {
        return owned.pipe().isOf(ResourceKind.CHANNEL)
                ? ChannelDestinations.compile(version)
                : deliveryStreams.compile(owned, version);
    }

    @Override
    public void checkDeliveryStream(ResourceName name, DeliveryStreamDescription settings) {
        // Keys must have room for any later version.
        deliveryStreams.compile(name, settings, Integer.MAX_VALUE).requireBuckets(buckets, name.account());
    }

    @Override
    public void checkChannel(ChannelDescription settings) {
        var unused = ChannelDestinations.compile(settings);
    }

    @Override
    public void requireBuckets(String account, ChannelDescription settings) {
        ChannelDestinations.compile(settings).requireBuckets(buckets, account);
    }

    @Override
    public void checkColumns(String columns) {
        HiveSchema.parse(columns);
    }
}
