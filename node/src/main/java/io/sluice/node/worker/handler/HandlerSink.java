package io.sluice.node.worker.handler;

import com.google.common.collect.Lists;
import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import io.sluice.node.api.stream.HandlerSecrets;
import io.sluice.node.api.stream.HandlerSettings;
import io.sluice.node.worker.handler.HandlerRule.UrlState;
import io.sluice.node.worker.handler.RequestFormat.ItemKey;
import io.sluice.node.worker.outbound.HttpCalls;
import io.sluice.node.worker.outbound.HttpClient;
import io.sluice.node.worker.outbound.HttpResult;
import io.sluice.node.worker.outbound.WebhookSignature;
import io.sluice.node.worker.pipe.Outcome;
import io.sluice.node.worker.pipe.PipeContext;
import io.sluice.node.worker.pipe.Sink;
import java.net.URI;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Posts batches to the URLs of a handler, and lets {@link HandlerRule} judge each result. Confined to its executor. */
public final class HandlerSink<T> implements Sink<T> {
    private final PipeContext context;
    private final HttpCalls calls;
    private final HandlerSettings settings;
    private final RequestFormat<T> format;
    private final WebhookSignature signature;
    private final List<Url> urls = new ArrayList<>();
    private final FailedItems failed = new FailedItems();
    private final Set<HttpClient.Call> running = new LinkedHashSet<>();

    /** Twice what the last batch could send, so that little is read in vain while a bad item is searched for. */
    private int itemsMax;

    /** Whether the node had no room for a call since the last tick. */
    private boolean resting;

    /** One URL, with its running calls. At most one of those is a trial call. */
    private static final class Url {
        private final URI address;
        private UrlState state;
        private int running;
        private boolean trialRuns;

        Url(URI address, UrlState state) {
            this.address = address;
            this.state = state;
        }

        int room(long nowNanos) {
            return state.room(running, trialRuns, nowNanos);
        }

        boolean isFailing() {
            return state.pace().failing();
        }
    }

    /** A call whose response is awaited. It refers to no payload, because a call can take half an hour. */
    private record Posted(Url url, String id, List<ItemKey> items, boolean trial, long beganNanos) {}

    public HandlerSink(
            PipeContext context,
            HttpCalls calls,
            HandlerSettings settings,
            HandlerSecrets secrets,
            RequestFormat<T> format) {
        this.context = context;
        this.calls = calls;
        this.settings = settings;
        this.format = format;
        this.signature = new WebhookSignature(Base64.getDecoder().decode(secrets.signingKey()));
        this.itemsMax = settings.batchSize();
        UrlState fresh = UrlState.fresh(settings.concurrency(), context.nowNanos());
        secrets.urls().forEach(url -> urls.add(new Url(URI.create(url), fresh)));
    }

    @Override
    public int room() {
        long nowNanos = context.nowNanos();
        int room = 0;
        for (Url url : urls) {
            room += url.room(nowNanos);
        }
        return resting ? 0 : Math.min(room, calls.room());
    }

    @Override
    public int itemsMax() {
        return itemsMax;
    }

    @Override
    public void tick() {
        resting = false;
    }

    @Override
    public CompletableFuture<Outcome> deliver(List<T> items, Runnable sent) {
        List<ItemKey> keys = items.stream().map(format::key).toList();
        int sendable = failed.sendable(ids(keys));
        itemsMax = Math.min(settings.batchSize(), 2 * (sendable < keys.size() ? sendable : itemsMax));
        RequestFormat.Request request;
        try {
            request = format.encode(items.subList(0, sendable));
        } catch (RequestFormat.UnfitItem unfit) {
            return CompletableFuture.completedFuture(
                    Outcome.failed(1, String.valueOf(unfit.getMessage()), "").paddedTo(keys.size()));
        }
        return post(request, keys.subList(0, request.items()), sent)
                .thenApply(outcome -> outcome.paddedTo(keys.size()));
    }

    private CompletableFuture<Outcome> post(RequestFormat.Request request, List<ItemKey> items, Runnable sent) {
        Url url = nextUrl();
        String id = idOf(items);
        Map<String, String> headers = new LinkedHashMap<>(request.headers());
        headers.putAll(signature.headers(id, context.nowMillis(), request.body()));
        Optional<HttpClient.Call> begun = calls.post(url.address, headers, request.body(), settings.timeout());
        if (begun.isEmpty()) {
            resting = true;
            return CompletableFuture.completedFuture(
                    Outcome.returned(items.size(), "other calls hold the node's memory or connections"));
        }
        HttpClient.Call call = begun.get();
        Posted posted = new Posted(url, id, items, url.isFailing(), context.nowNanos());
        url.running++;
        url.trialRuns |= posted.trial();
        running.add(call);
        var unused = call.written().thenRun(sent);
        return call.result()
                .thenApplyAsync(
                        result -> {
                            running.remove(call);
                            return outcome(posted, result);
                        },
                        context.serial());
    }

    @Override
    public void abort() {
        List.copyOf(running).forEach(HttpClient.Call::abort);
    }

    /** The URLs take turns. One has room, because the loop has asked. */
    private Url nextUrl() {
        long nowNanos = context.nowNanos();
        Url url =
                urls.stream().filter(one -> one.room(nowNanos) > 0).findFirst().orElseThrow();
        urls.remove(url);
        urls.add(url);
        return url;
    }

    /** A handler may skip an id that it has processed, so other items get another id. */
    private static String idOf(List<ItemKey> items) {
        if (items.size() == 1) {
            return items.get(0).id();
        }
        Hasher all = Hashing.sha256().newHasher();
        items.forEach(item -> all.putUnencodedChars(item.id()).putChar(' '));
        return "batch-" + all.hash().toString().substring(0, 32);
    }

    private static List<String> ids(List<ItemKey> items) {
        return Lists.transform(items, ItemKey::id);
    }

    private Outcome outcome(Posted posted, HttpResult result) {
        Url url = posted.url();
        url.running--;
        url.trialRuns &= !posted.trial();
        long nowNanos = context.nowNanos();
        long tookMillis = TimeUnit.NANOSECONDS.toMillis(nowNanos - posted.beganNanos());
        if (result.end() == HttpResult.End.ABANDONED) {
            resting = true;
            // Without a problem, this node has closed the call.
            long leftMillis = result.problem().isEmpty() ? settings.timeout().toMillis() - tookMillis : 0;
            return Outcome.cutOff(posted.items().size(), result.problem(), Math.max(0, leftMillis));
        }
        EndedCall call = new EndedCall(
                posted.id(),
                ids(posted.items()),
                result,
                reported(posted, result),
                tookMillis,
                posted.trial(),
                url.running,
                urls.stream().anyMatch(other -> !other.equals(url) && !other.isFailing()),
                nowNanos);
        HandlerRule.Next next = HandlerRule.next(url.state, failed, call);
        url.state = next.url();
        failed.store(next.items(), next.searches());
        return next.outcome();
    }

    private Outcome reported(Posted posted, HttpResult result) {
        URI address = posted.url().address;
        if (result.end() != HttpResult.End.COMPLETE || result.status() / 100 != 2) {
            return Outcome.failed(posted.items().size(), result.describe(address), result.body());
        }
        return format.isLambda() || LambdaResponses.isOfAFunction(address, result)
                ? LambdaResponses.read(result, posted.items())
                : Outcome.delivered(posted.items().size());
    }
}
