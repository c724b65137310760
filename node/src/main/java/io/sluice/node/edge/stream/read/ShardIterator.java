package io.sluice.node.edge.stream.read;

import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.api.call.ErrorShape;
import io.sluice.node.api.resource.PageTokens;
import io.sluice.node.api.stream.StreamErrors;
import io.sluice.node.model.Epochs;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.ResourceName;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;

/**
 * A position in a shard that any node can continue. It grants no access: each read is authorized for the stream that it
 * names. A checksum detects damage.
 *
 * @param epoch the {@linkplain Epochs#current current one} of the shard in the cluster that has issued it
 */
public record ShardIterator(ResourceName stream, ResourceId id, int shard, long number, long issuedMillis, long epoch) {
    private static final long VALID_MILLIS = 300_000;
    private static final int CHARS_MAX = 256;
    private static final Pattern CONTENT = Pattern.compile(
            "(\\d{12}) ([\\w.-]{1,128}) (\\d{1,18}) (\\d{1,9}) (\\d{1,18}) (\\d{1,15})(?: (\\d{1,9}))? \\d+");
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern(
                    "EEE MMM dd HH:mm:ss 'UTC' uuuu", Locale.US)
            .withZone(ZoneOffset.UTC);

    /** Like AWS, accepts an iterator in quotes. */
    static ShardIterator parse(String given) {
        String text = given.replace("\"", "");
        ApiFailure invalid = StreamErrors.invalid("Invalid ShardIterator.");
        Matcher parts = CONTENT.matcher(
                PageTokens.after(text, CHARS_MAX, invalid.error()).orThrow());
        if (!parts.matches()) {
            throw invalid;
        }
        ShardIterator iterator = new ShardIterator(
                new ResourceName(ResourceKind.STREAM, parts.group(1), parts.group(2)),
                new ResourceId(Long.parseLong(parts.group(3))),
                Integer.parseInt(parts.group(4)),
                Long.parseLong(parts.group(5)),
                Long.parseLong(parts.group(6)),
                parts.group(7) == null ? 0 : Long.parseLong(parts.group(7)));
        if (!iterator.text().equals(text)) {
            throw invalid;
        }
        return iterator;
    }

    String text() {
        String content = stream.account() + " " + stream.name() + " " + id.value() + " " + shard + " " + number + " "
                + issuedMillis + (epoch == 0 ? "" : " " + epoch);
        CRC32C checksum = new CRC32C();
        checksum.update(content.getBytes(StandardCharsets.UTF_8));
        return PageTokens.of(content + " " + checksum.getValue());
    }

    /** Always differs from this one, as on AWS. */
    ShardIterator at(long next, long nowMillis) {
        return new ShardIterator(stream, id, shard, next, nowMillis == issuedMillis ? nowMillis + 1 : nowMillis, epoch);
    }

    /** One from the original of a restore may be beyond the restore point, and must not skip what was put here. */
    ShardIterator resumed(Epochs ofShard) {
        long current = ofShard.current();
        StreamErrors.require(
                epoch <= current, "The ShardIterator comes from a cluster that was restored later than this one.");
        return new ShardIterator(stream, id, shard, ofShard.resumeFromEpoch(epoch, number), issuedMillis, current);
    }

    void requireValid(long nowMillis) {
        if (nowMillis - issuedMillis > VALID_MILLIS) {
            throw new ApiFailure(
                    ErrorShape.EXPIRED_ITERATOR,
                    "Iterator expired. The iterator was created at time "
                            + TIME.format(Instant.ofEpochMilli(issuedMillis)) + " while right now it is "
                            + TIME.format(Instant.ofEpochMilli(nowMillis))
                            + " which is further in the future than the tolerated delay of " + VALID_MILLIS
                            + " milliseconds.");
        }
    }
}
