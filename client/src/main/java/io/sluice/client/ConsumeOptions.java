package io.sluice.client;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Settings of a {@link ConsumeStream}.
 *
 * @param credit number of messages that the node may send before more credit is granted, 0 to 10,000
 * @param visibility visibility timeout, 0 s to 12 h in whole seconds; null for the queue's VisibilityTimeout
 * @param systemAttributes AWS names, or {@code All}
 * @param attributes names, {@code All}, {@code .*} or {@code prefix.*}
 * @param heartbeat 3 s to 300 s in whole seconds opens a session: its messages stay leased while the stream is alive,
 *     and return to the queue at once when the stream ends or the client has sent nothing for this long. Zero for no
 *     session
 * @param consumerName name shown in traces, browse results and dead letters, up to 80 characters; empty for none
 * @param keepsLeases without a session: if the stream breaks, its messages stay leased until their visibility timeout
 *     ends, and do not return at once
 */
public record ConsumeOptions(
        int credit,
        @Nullable Duration visibility,
        List<String> systemAttributes,
        List<String> attributes,
        Duration heartbeat,
        String consumerName,
        boolean keepsLeases) {

    public ConsumeOptions {
        systemAttributes = List.copyOf(systemAttributes);
        attributes = List.copyOf(attributes);
    }
}
