package io.sluice.node.edge.stream.group;

import io.sluice.api.v1.StreamPipe;
import io.sluice.node.edge.resource.Names;
import io.sluice.node.edge.stream.shard.StreamErrors;
import io.sluice.node.model.Limits;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.stream.PipeLink;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Converts the remote end of a pipe between the API and the catalog. */
final class PipeLinks {
    private static final Pattern ADDRESS = Pattern.compile("([\\w.-]{1,64}):([\\w.-]{1,80})");

    private PipeLinks() {}

    /** Empty if the pipe has none. Throws if it is invalid. */
    static Optional<PipeLink> stored(StreamPipe pipe, ResourceName local) {
        if (!pipe.hasLink()) {
            return Optional.empty();
        }
        var given = pipe.getLink();
        boolean pulls = !given.getRemoteSource().isEmpty();
        StreamErrors.require(
                pulls == given.getRemoteTarget().isEmpty(), "A link has a remote source or a remote target.");
        Matcher address = ADDRESS.matcher(given.getRemoteSource() + given.getRemoteTarget());
        StreamErrors.require(address.matches(), "A remote queue is written REMOTE:QUEUE, such as aws:orders.");
        StreamErrors.require(
                Names.isFifo(address.group(2)) == Names.isFifo(local.name()),
                "The two queues of a link are both FIFO or both standard.");
        long secondsMax = pulls ? Limits.KEY_WINDOW_MILLIS_MAX / 1000 : 0;
        StreamErrors.require(
                given.getKeyWindowSeconds() >= 0 && given.getKeyWindowSeconds() <= secondsMax,
                pulls
                        ? "The key window is at most " + secondsMax + " seconds."
                        : "Only a pull has a key window; a push has the IdempotencyWindow of its target.");
        return Optional.of(new PipeLink(address.group(1), address.group(2), pulls, given.getKeyWindowSeconds()));
    }

    static void show(PipeLink link, StreamPipe.Builder pipe) {
        pipe.getLinkBuilder()
                .setRemoteSource(link.pulls() ? link.address() : "")
                .setRemoteTarget(link.pulls() ? "" : link.address())
                .setKeyWindowSeconds(link.keyWindowSeconds());
    }
}
