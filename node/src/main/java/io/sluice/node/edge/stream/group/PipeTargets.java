package io.sluice.node.edge.stream.group;

import io.sluice.api.v1.ResourceLink;
import io.sluice.api.v1.StreamPipe;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.filter.FilterPolicy;
import io.sluice.node.api.filter.InvalidFilterException;
import io.sluice.node.api.resource.LocatedResource;
import io.sluice.node.api.resource.Names;
import io.sluice.node.api.secret.StoredSecrets;
import io.sluice.node.api.stream.HandlerSecrets;
import io.sluice.node.api.stream.HandlerSettings;
import io.sluice.node.api.stream.StreamErrors;
import io.sluice.node.model.Limits;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.stream.Pipe;
import io.sluice.node.model.stream.PipeHandler;
import io.sluice.node.model.stream.PipeLink;
import io.sluice.node.model.stream.PipeOwner;
import io.sluice.node.model.stream.PipeTarget;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Checks the target of a pipe, and converts it between the API and the catalog. */
public record PipeTargets(GroupServices services, HandlerAccess access) {
    private static final int FILTER_BYTES_MAX = 4_096;
    private static final int SECRET_BYTES = 32;
    private static final Pattern SECRET =
            Pattern.compile("whsec_((?:[A-Za-z0-9+/]{4}){8,21}(?:[A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=)?)");
    private static final SecureRandom RANDOM = new SecureRandom();
    private static final Pattern ADDRESS = Pattern.compile("([\\w.-]{1,64}):([\\w.-]{1,80})");

    /** Such a pipe needs the permission for handlers, which is asked for before anything is checked. */
    static boolean leavesCluster(StreamPipe pipe) {
        return pipe.hasHandler() || pipe.hasLink();
    }

    /** Throws unless the target is valid for a source of this name. */
    void check(ResourceName source, StreamPipe pipe) {
        boolean ofQueue = source.kind() == ResourceKind.QUEUE;
        if (pipe.hasLink()) {
            StreamErrors.require(
                    ofQueue
                            && !pipe.hasHandler()
                            && (pipe.getQueueName() + pipe.getFilterPolicy() + pipe.getSigningSecret()).isEmpty(),
                    "A link joins a queue with a remote one, and has no handler, filter or secret.");
            access.links().requireRemote(source.account(), link(pipe, source).remote());
            return;
        }
        StreamErrors.require(pipe.hasHandler() || !ofQueue, "The pipe of a queue needs a handler or a link.");
        StreamErrors.require(
                !pipe.hasHandler() || pipe.getQueueName().isEmpty(), "A pipe has a queue or a handler, not both.");
        StreamErrors.require(
                pipe.getFilterPolicyBytes().size() <= FILTER_BYTES_MAX,
                "The filter of a pipe has at most " + FILTER_BYTES_MAX + " bytes.");
        try {
            if (!pipe.getFilterPolicy().isEmpty()) {
                FilterPolicy.parseForPipe(pipe.getFilterPolicy());
            }
        } catch (InvalidFilterException invalid) {
            throw StreamErrors.invalid(String.valueOf(invalid.getMessage()));
        }
        if (pipe.hasHandler()) {
            var unused = secret(pipe);
            new HandlerSettings(handler(pipe), source).check(access.allowedUrl());
        }
    }

    /** Fails unless the queue that a valid target names exists, and the caller may use it. */
    CompletableFuture<?> probe(ApiCall call, LocatedResource source, StreamPipe pipe) {
        if (pipe.hasLink()) {
            return access.links().probe(link(pipe, source.name()), source);
        }
        String queue = pipe.hasHandler() ? pipe.getHandler().getDeadLetterQueue() : pipe.getQueueName();
        return pipe.hasHandler() && queue.isEmpty() ? CompletableFuture.allOf() : services.queue(call, queue);
    }

    /** A valid target, as a catalog of this format stores it. */
    PipeTarget stored(ResourceName source, StreamPipe pipe, int format) {
        if (pipe.hasLink()) {
            return link(pipe, source);
        }
        if (!pipe.hasHandler()) {
            return new PipeTarget.Queue(pipe.getQueueName(), pipe.getFilterPolicy());
        }
        StoredSecrets secrets = secretsOf(source.account());
        List<String> urls = pipe.getHandler().getUrlsList().stream()
                .map(url -> secrets.storeUrl(url, format))
                .toList();
        String secret = secrets.store(Base64.getEncoder().encodeToString(secret(pipe)), format);
        return new PipeTarget.Handler(handler(pipe).withUrls(urls), secret, pipe.getFilterPolicy());
    }

    /** With the URLs that masked ones stand for. */
    StreamPipe unmasked(StreamPipe given, Pipe before) {
        if (!given.hasHandler() || !(before.target() instanceof PipeTarget.Handler handler)) {
            return given;
        }
        List<String> urls =
                HandlerSecrets.unmasked(given.getHandler().getUrlsList(), handler, secretsOf(before.account()));
        return given.toBuilder()
                .setHandler(given.getHandler().toBuilder().clearUrls().addAllUrls(urls))
                .build();
    }

    /** The fields of a listing that tell of the target. */
    StreamPipe.Builder shown(Pipe pipe, boolean withSecrets) {
        StreamPipe.Builder shown =
                StreamPipe.newBuilder().setFilterPolicy(pipe.target().filterPolicy());
        switch (pipe.target()) {
            case PipeTarget.Queue queue -> shown.setQueueName(queue.name());
            case PipeTarget.Handler handler -> {
                show(handler.settings(), shown);
                if (withSecrets) {
                    HandlerSecrets clear = HandlerSecrets.of(handler, secretsOf(pipe.account()))
                            .orElseThrow(StoredSecrets::unreadable);
                    shown.setSigningSecret("whsec_" + clear.signingKey());
                    shown.getHandlerBuilder().clearUrls().addAllUrls(clear.urls());
                }
            }
            case PipeLink link ->
                shown.getLinkBuilder()
                        .setRemoteSource(link.pulls() ? link.address() : "")
                        .setRemoteTarget(link.pulls() ? "" : link.address())
                        .setKeyWindowSeconds(link.keyWindowSeconds());
            case PipeOwner _ -> throw new IllegalArgumentException("the pipe of a resource is not listed");
        }
        return shown;
    }

    /** The kind and the name of the target, as the console shows them. */
    public static ResourceLink.Builder inOverview(Pipe pipe) {
        ResourceLink.Builder shown = ResourceLink.newBuilder();
        return switch (pipe.target()) {
            case PipeTarget.Queue queue -> shown.setKind("queue").setName(queue.name());
            case PipeTarget.Handler handler ->
                shown.setKind("handler")
                        .setName(
                                HandlerSettings.origin(handler.settings().urls().getFirst()));
            case PipeLink link -> shown.setKind("remote").setName((link.pulls() ? "from " : "") + link.address());
            case PipeOwner owner -> {
                String kind = switch (owner.kind()) {
                    case DELIVERY_STREAM -> "firehose";
                    case CHANNEL -> "channel";
                    default -> "stream queue";
                };
                yield shown.setKind(kind)
                        .setName(pipe.name()
                                .substring(PipeOwner.prefix(owner.kind()).length()));
            }
        };
    }

    private StoredSecrets secretsOf(String account) {
        return new StoredSecrets(access.seal(), account);
    }

    /** The given key, or a random one. The sizes are those of Standard Webhooks. */
    private static byte[] secret(StreamPipe pipe) {
        if (pipe.getSigningSecret().isEmpty()) {
            byte[] secret = new byte[SECRET_BYTES];
            RANDOM.nextBytes(secret);
            return secret;
        }
        Matcher parts = SECRET.matcher(pipe.getSigningSecret());
        StreamErrors.require(parts.matches(), "A signing secret is whsec_, followed by 24 to 64 bytes in base64.");
        return Base64.getDecoder().decode(parts.group(1));
    }

    private static PipeHandler handler(StreamPipe pipe) {
        var given = pipe.getHandler();
        return new PipeHandler(
                given.getUrlsList(),
                given.getFormat(),
                given.getContentType(),
                given.getBatchSize(),
                given.getWindowSeconds(),
                given.getConcurrency(),
                given.getTimeoutSeconds(),
                given.getMaxAttempts(),
                given.getDeadLetterQueue());
    }

    private static void show(PipeHandler handler, StreamPipe.Builder shown) {
        shown.getHandlerBuilder()
                .addAllUrls(handler.urls().stream().map(StoredSecrets::shownUrl).toList())
                .setFormat(handler.format())
                .setContentType(handler.contentType())
                .setBatchSize(handler.batchSize())
                .setWindowSeconds(handler.windowSeconds())
                .setConcurrency(handler.concurrency())
                .setTimeoutSeconds(handler.timeoutSeconds())
                .setMaxAttempts(handler.attemptsMax())
                .setDeadLetterQueue(handler.deadLetterQueue());
    }

    /** Throws if it is invalid. */
    private static PipeLink link(StreamPipe pipe, ResourceName local) {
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
        return new PipeLink(address.group(1), address.group(2), pulls, given.getKeyWindowSeconds());
    }
}
