package io.sluice.node.edge.pipe.handler;

import io.sluice.node.edge.out.HandlerClient;
import io.sluice.node.edge.out.WebhookSignature;
import io.sluice.node.edge.pipe.Outcome;
import io.sluice.node.edge.pipe.Sink;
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
    public CompletableFuture<Outcome> deliver(List<T> items) {
        RequestFormat.Request request;
        try {
            request = format.encode(items);
        } catch (RequestFormat.UnfitItem unfit) {
            return CompletableFuture.completedFuture(
                    Outcome.failed(1, String.valueOf(unfit.getMessage()), "").paddedTo(items.size()));
        }
        HandlerUrl url = nextUrl();
        Optional<HandlerClient.Call> begun =
                calls.post(settings.source().account(), url.url(), signed(request, items.get(0)), settings.timeout());
        if (begun.isEmpty()) {
            return CompletableFuture.completedFuture(Outcome.returned(items.size(), "", 0));
        }
        url.begin();
        running.add(begun.get());
        return begun.get()
                .response()
                .thenApplyAsync(
                        response -> {
                            running.remove(begun.get());
                            return outcome(url, response, items.subList(0, request.items()))
                                    .paddedTo(items.size());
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

    private RequestFormat.Request signed(RequestFormat.Request request, T first) {
        Map<String, String> headers = new LinkedHashMap<>(request.headers());
        headers.putAll(signature.headers(format.id(first), clockMillis.getAsLong(), request.body()));
        return new RequestFormat.Request(headers, request.body(), request.items());
    }

    private Outcome outcome(HandlerUrl url, HandlerClient.Response response, List<T> items) {
        int status = response.status();
        boolean throttled = status == 429 || status == 503;
        if (throttled || response.end() == HandlerClient.End.NOT_SENT) {
            Duration unavailable = url.refused(System.nanoTime(), response.retryAfterMillis());
            // The items themselves may be what the handler refuses. They stay away longer each time, and longer than
            // the URL pauses, so that they cannot keep the others waiting.
            long holdMillis = throttled ? Math.min(HOLD_MAX.toMillis(), unavailable.toMillis() + 1_000) : 0;
            return Outcome.returned(items.size(), error(url, response), holdMillis);
        }
        url.taken();
        if (response.end() == HandlerClient.End.ABANDONED) {
            return Outcome.returned(items.size(), response.problem(), 0);
        }
        if (response.end() == HandlerClient.End.BROKEN || status / 100 != 2) {
            return Outcome.failed(items.size(), error(url, response), response.body());
        }
        return format.isLambda() ? LambdaResponses.read(response, items, format) : Outcome.delivered(items.size());
    }

    private static String error(HandlerUrl url, HandlerClient.Response response) {
        return HandlerSettings.origin(url.url().toString()) + " "
                + (response.end() == HandlerClient.End.COMPLETE ? "answered " + response.status() : response.problem());
    }
}
