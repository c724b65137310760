package io.sluice.node.api.stream;

import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import io.sluice.api.v1.ChannelDescription;
import io.sluice.api.v1.DeliveryStreamDescription;
import io.sluice.node.command.codec.BytesCodec;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.stream.OwnedPipe;
import io.sluice.node.model.stream.PipeResource;
import java.io.IOException;
import java.io.UncheckedIOException;

/** The settings of a pipe's resource are stored as its description in the API, whose fields never change. */
public final class ResourceSettings {
    private static final int SETTINGS_BYTES_MAX = 64 << 10;

    private ResourceSettings() {}

    public static Bytes encode(Message description) {
        StreamErrors.require(
                description.getSerializedSize() <= SETTINGS_BYTES_MAX, "The settings are larger than 64 KiB.");
        return new Bytes(description.toByteArray());
    }

    public static <M> M decode(Parser<M> parser, PipeResource.Version version) {
        try {
            return BytesCodec.parse(parser, version.settings());
        } catch (IOException e) {
            throw new UncheckedIOException("stored settings are damaged", e);
        }
    }

    /** A batch whose oldest record has arrived by this time does not wait for its interval. 0 if none has to. */
    public static long flushUntilMillis(OwnedPipe owned) {
        PipeResource.Version settings = owned.resource().current();
        return owned.pipe().isOf(ResourceKind.CHANNEL)
                ? decode(ChannelDescription.parser(), settings).getFlushUntilTimestamp()
                : decode(DeliveryStreamDescription.parser(), settings).getFlushUntilTimestamp();
    }

    public static Message flushingUntil(long millis, OwnedPipe owned) {
        PipeResource.Version settings = owned.resource().current();
        return owned.pipe().isOf(ResourceKind.CHANNEL)
                ? decode(ChannelDescription.parser(), settings).toBuilder()
                        .setFlushUntilTimestamp(millis)
                        .build()
                : decode(DeliveryStreamDescription.parser(), settings).toBuilder()
                        .setFlushUntilTimestamp(millis)
                        .build();
    }
}
