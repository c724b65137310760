package io.sluice.node.api.stream;

import io.sluice.api.v1.ChannelDestination;

/** Completes the settings of channels. */
public final class ChannelDefaults {
    public static final String DATED_NAME =
            "!{yyyy}/!{MM}/!{dd}/!{HH}/!{channel-name}-!{channel-id}-!{yyyy}-!{MM}-!{dd}-!{HH}-!{mm}";

    private ChannelDefaults() {}

    public static ChannelDestination withDefaults(ChannelDestination given, String name, String id) {
        ChannelDestination.Builder defaults = ChannelDestination.newBuilder().setDataFreshnessInSeconds(300);
        defaults.getStorageConfigurationBuilder()
                .setStorageClass("STANDARD")
                .setOutputKeyTemplate("kinesis-channel/!{channel-name}/!{channel-id}/" + DATED_NAME + "!{extension}");
        defaults.getDeadLetterQueueS3ConfigurationBuilder()
                .setBucketArn(given.getStorageConfiguration().getBucketArn())
                .setExpectedBucketOwner(given.getStorageConfiguration().getExpectedBucketOwner())
                .setErrorOutputPrefix("kinesis-channel/errors/" + name + "/" + id + "/");
        return defaults.mergeFrom(given).build();
    }
}
