package io.sluice.node.edge.queue.browse;

import io.sluice.node.api.call.Validated;
import io.sluice.node.edge.queue.routing.QueueErrors;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.queue.browse.BrowseCursor;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.Optional;

/** Encodes the cursors of browse and search calls as opaque text: the queue and the positions reached. */
public final class BrowseCursors {
    private static final byte VERSION = 1;
    private static final int BYTES = 1 + 4 * Long.BYTES;

    /** Greater than any position in a queue; a cursor beyond it is forged. */
    private static final long PLACE_MAX = 1L << 60;

    private BrowseCursors() {}

    public static String of(ResourceId queue, BrowseCursor cursor) {
        ByteBuffer bytes = ByteBuffer.allocate(BYTES)
                .put(VERSION)
                .putLong(queue.value())
                .putLong(cursor.immediate())
                .putLong(cursor.transferred())
                .putLong(cursor.individual());
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes.array());
    }

    /** Decodes a cursor; an empty text is the start of the queue. */
    public static Validated<BrowseCursor> read(String text, ResourceId queue) {
        return (text.isEmpty() ? Optional.of(BrowseCursor.START) : parsed(text, queue))
                .map(Validated::good)
                .orElseGet(() -> Validated.bad(
                        QueueErrors.value(text, "Cursor", "It must come from a former answer for the same queue.")));
    }

    /** Decodes a cursor at which to stop; an empty text is none. */
    public static Validated<Optional<BrowseCursor>> readEnd(String text, ResourceId queue) {
        return text.isEmpty()
                ? Validated.good(Optional.empty())
                : read(text, queue).then(end -> Validated.good(Optional.of(end)));
    }

    private static Optional<BrowseCursor> parsed(String text, ResourceId queue) {
        byte[] bytes;
        try {
            bytes = Base64.getUrlDecoder().decode(text);
        } catch (IllegalArgumentException e) {
            // Not valid base64.
            return Optional.empty();
        }
        if (bytes.length != BYTES || bytes[0] != VERSION) {
            return Optional.empty();
        }
        ByteBuffer numbers = ByteBuffer.wrap(bytes, 1, BYTES - 1);
        boolean same = numbers.getLong() == queue.value();
        BrowseCursor cursor = new BrowseCursor(numbers.getLong(), numbers.getLong(), numbers.getLong());
        boolean legal = isPlace(cursor.immediate()) && isPlace(cursor.transferred()) && isPlace(cursor.individual());
        return same && legal ? Optional.of(cursor) : Optional.empty();
    }

    private static boolean isPlace(long place) {
        return place >= 1 && place <= PLACE_MAX;
    }
}
