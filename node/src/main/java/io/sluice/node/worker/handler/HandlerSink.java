package io.sluice.node.worker.handler;

import io.sluice.node.edge.resource.JsonObjects;
import io.sluice.node.edge.stream.group.HandlerSettings;
import io.sluice.node.worker.handler.RequestFormat.ItemKey;
import io.sluice.node.worker.outbound.HandlerClient;
import io.sluice.node.worker.outbound.WebhookSignature;
import io.sluice.node.worker.pipe.Outcome;
import io.sluice.node.worker.pipe.Sink;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

/** Posts batches to the URLs of a handler, and counts its calls. Confined to {@code serial}. */
public final class HandlerSink<T> implements Sink<T> {
    private static final Duration HOLD_MAX = Duration.ofMinutes(5);

    private final HandlerCalls calls;
    private final HandlerSettings settings;
    private final RequestFormat<T> format;
    private final WebhookSignature signature;
    private final LongSupplier clockMillis;
    private final Executor serial;
    private final List<HandlerUrl> urls = new ArrayList<>();
    private final RefusedItems refused = new RefusedItems();
    private final Set<HandlerClient.Call> running = new HashSet<>();

    public HandlerSink(
            HandlerCalls calls,
            HandlerSettings settings,
            RequestFormat<T> format,
            WebhookSignature signature,
            LongSupplier clockMillis,
            Executor serial) {
        this.calls = calls;
        this.settings = settings;
        this.format = format;
        this.signature = signature;
        this.clockMillis = clockMillis;
        this.serial = serial;
        settings.given().urls().forEach(url -> urls.add(new HandlerUrl(URI.create(url), settings.concurrency())));
    }

    @Override
    public int room() {
        long nowNanos = System.nanoTime();
        int room = 0;
        for (HandlerUrl url : urls) {
            room += url.room(nowNanos);
        }
        return Math.min(room, calls.room(running.size()));
    }

    @Override
    public CompletableFuture<Outcome> deliver(List<T> items, Runnable sent) {
        List<ItemKey> keys = items.stream().map(format::key).toList();
        RequestFormat.Request request;
        try {
            request = format.encode(items.subList(0, refused.sendable(keys)));
        } catch (RequestFormat.UnfitItem unfit) {
            return CompletableFuture.completedFuture(
                    Outcome.failed(1, String.valueOf(unfit.getMessage()), "").paddedTo(keys.size()));
        }
        HandlerUrl url = nextUrl();
        Optional<HandlerClient.Call> begun = calls.post(
                settings.source().account(),
                url.url(),
                signed(request, keys.get(0)),
                request.body(),
                settings.timeout());
        url.begin();
        if (begun.isEmpty()) {
            var unused = url.refused(System.nanoTime(), 0);
            return CompletableFuture.completedFuture(
                    Outcome.returned(keys.size(), "other calls hold the node's memory or connections"));
        }
        HandlerClient.Call call = begun.get();
        running.add(call);
        var unused = call.written().thenRun(sent);
        // Nothing below may refer to the items or the request: a call can take half an hour.
        List<ItemKey> posted = keys.subList(0, request.items());
        return call.response()
                .thenApplyAsync(
                        response -> {
                            running.remove(call);
                            return outcome(url, response, posted).paddedTo(keys.size());
                        },
                        serial);
    }

    @Override
    public void abort() {
        running.forEach(HandlerClient.Call::abort);
    }

    /** The URLs take turns. One has room, because the loop has asked. */
    private HandlerUrl nextUrl() {
        long nowNanos = System.nanoTime();
        HandlerUrl url =
                urls.stream().filter(one -> one.room(nowNanos) > 0).findFirst().orElseThrow();
        urls.remove(url);
        urls.add(url);
        return url;
    }

    private Map<String, String> signed(RequestFormat.Request request, ItemKey first) {
        Map<String, String> headers = new LinkedHashMap<>(request.headers());
        headers.putAll(signature.headers(first.id(), clockMillis.getAsLong(), request.body()));
        return headers;
    }

    private Outcome outcome(HandlerUrl url, HandlerClient.Response response, List<ItemKey> items) {
        long nowNanos = System.nanoTime();
        if (response.end() == HandlerClient.End.NOT_SENT) {
            var unused = url.refused(nowNanos, 0);
            return Outcome.returned(items.size(), error(url, response));
        }
        Optional<Duration> refusedFor =
                isOverloaded(response) ? refused.refused(items.get(0).id(), nowNanos) : Optional.empty();
        if (refusedFor.isPresent()) {
            // They stay away for longer than the URL pauses, so that other items get the next call.
            Duration unavailable = url.refused(nowNanos, response.retryAfterMillis());
            long holdMillis = Math.max(unavailable.toMillis(), refusedFor.get().toMillis()) + 1_000;
            return Outcome.postponed(items.size(), error(url, response), Math.min(HOLD_MAX.toMillis(), holdMillis));
        }
        if (response.end() == HandlerClient.End.ABANDONED) {
            var unused = url.refused(nowNanos, 0);
            return Outcome.returned(items.size(), response.problem());
        }
        if (response.end() == HandlerClient.End.BROKEN || response.status() / 100 != 2) {
            url.failed(nowNanos, urls.stream().anyMatch(other -> !other.equals(url) && other.isHealthy()));
            return Outcome.failed(items.size(), error(url, response), response.body());
        }
        url.taken(nowNanos);
        refused.taken(items.get(0).id());
        return format.isLambda() ? LambdaResponses.read(response, items) : Outcome.delivered(items.size());
    }

    /** A proxy answers 502 for a handler that is down. Lambda's emulator does for one that has exited, and says so. */
    private static boolean isOverloaded(HandlerClient.Response response) {
        return response.status() == 429
                || response.status() == 503
                || (response.status() == 502
                        && !JsonObjects.parseValue(response.body()).has("errorType"));
    }

    private static String error(HandlerUrl url, HandlerClient.Response response) {
        return HandlerSettings.origin(url.url().toString()) + " "
                + (response.end() == HandlerClient.End.COMPLETE ? "answered " + response.status() : response.problem());
    }
}
