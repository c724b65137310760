package io.sluice.node.api.stream;

import io.sluice.api.v1.ChannelDescription;
import io.sluice.api.v1.DeliveryStreamDescription;
import io.sluice.node.model.ResourceName;

/** Checks the settings of delivery streams and channels. Each method throws an error that names the wrong setting. */
public interface DestinationRules {
    /** Also requires that its account may write to its buckets, and that nodes of the catalog's format can read it. */
    void checkDeliveryStream(ResourceName name, DeliveryStreamDescription settings, int format);

    void checkChannel(ChannelDescription settings);

    void requireBuckets(String account, ChannelDescription settings);

    /** The columns of a schema, as Hive writes them. */
    void checkColumns(String columns);
}
