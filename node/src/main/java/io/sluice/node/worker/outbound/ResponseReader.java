package io.sluice.node.worker.outbound;

import com.google.common.io.ByteStreams;
import com.linecorp.armeria.client.UnprocessedRequestException;
import com.linecorp.armeria.common.HttpData;
import com.linecorp.armeria.common.HttpObject;
import com.linecorp.armeria.common.ResponseHeaders;
import com.linecorp.armeria.common.TimeoutException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongPredicate;
import java.util.zip.GZIPInputStream;
import java.util.zip.InflaterInputStream;
import org.reactivestreams.Subscriber;
import org.reactivestreams.Subscription;

/** Reads one response, up to a size. */
final class ResponseReader implements Subscriber<HttpObject> {
    private static final int RETRY_AFTER_SECONDS_MAX = 3600;

    /** The buffer, which doubles, and its text. */
    private static final int COPIES = 3;

    private final CompletableFuture<HttpResult> result = new CompletableFuture<>();
    private final ByteArrayOutputStream body = new ByteArrayOutputStream();
    private final int bodyBytesMax;
    private final Duration timeout;
    private final LongPredicate memory;
    private Optional<ResponseHeaders> headers = Optional.empty();
    private Optional<Throwable> cause = Optional.empty();
    private Runnable cancel = () -> {};

    /** @param memory reserves so many bytes, and tells whether it could */
    ResponseReader(int bodyBytesMax, Duration timeout, LongPredicate memory) {
        this.bodyBytesMax = bodyBytesMax;
        this.timeout = timeout;
        this.memory = memory;
    }

    CompletableFuture<HttpResult> result() {
        return result;
    }

    Duration timeout() {
        return timeout;
    }

    @Override
    public void onSubscribe(Subscription subscription) {
        cancel = subscription::cancel;
        subscription.request(Long.MAX_VALUE);
    }

    @Override
    public void onNext(HttpObject part) {
        if (part instanceof ResponseHeaders given && !given.status().isInformational()) {
            headers = Optional.of(given);
        } else if (part instanceof HttpData data) {
            read(data);
        }
    }

    private void read(HttpData data) {
        int kept = Math.min(data.length(), bodyBytesMax - body.size());
        if (!memory.test((long) COPIES * (body.size() + kept))) {
            end(HttpResult.End.ABANDONED, "the node had no memory for the response");
            cancel.run();
            return;
        }
        body.write(data.array(), 0, kept);
        if (kept < data.length()) {
            end(HttpResult.End.BROKEN, "answered with more than " + (bodyBytesMax >> 10) + " KiB");
            cancel.run();
        }
    }

    @Override
    public void onError(Throwable thrown) {
        cause = Optional.of(thrown);
        if (thrown instanceof UnprocessedRequestException) {
            end(
                    HttpResult.End.NOT_SENT,
                    "is unreachable: " + Answer.failed(thrown).text());
        } else if (thrown instanceof TimeoutException) {
            end(HttpResult.End.BROKEN, "did not answer within " + timeout.toSeconds() + " s");
        } else {
            end(
                    HttpResult.End.BROKEN,
                    "broke off its response: " + thrown.getClass().getSimpleName());
        }
    }

    @Override
    public void onComplete() {
        long announced = headers.map(ResponseHeaders::contentLength).orElse(-1L);
        if (headers.isEmpty()
                || (announced > body.size() && !headers.get().status().isContentAlwaysEmpty())) {
            end(HttpResult.End.BROKEN, "broke off its response");
        } else {
            end(HttpResult.End.COMPLETE, "");
        }
    }

    private void end(HttpResult.End end, String problem) {
        String encoding =
                headers.map(given -> given.get("content-encoding", "")).orElse("");
        if (body.size() == 0 || !(encoding.equals("gzip") || encoding.equals("deflate"))) {
            end(end, problem, body);
            return;
        }
        ByteArrayOutputStream unpacked = new ByteArrayOutputStream();
        if (unpack(encoding, unpacked) || end != HttpResult.End.COMPLETE) {
            end(end, problem, unpacked);
        } else {
            // What was not read may name the messages that have failed.
            end(HttpResult.End.BROKEN, "answered with a compressed body that is damaged or too large", unpacked);
        }
    }

    private void end(HttpResult.End end, String problem, ByteArrayOutputStream text) {
        result.complete(new HttpResult(
                end,
                headers.map(given -> given.status().code()).orElse(0),
                text.toString(StandardCharsets.UTF_8),
                problem,
                headers.filter(given -> given.contains("x-amz-function-error")).isPresent(),
                headers.map(ResponseReader::retryAfterMillis).orElse(0L),
                cause));
    }

    /** Unpacks as much of the body as can be read and fits the limit, and tells whether that was all. */
    private boolean unpack(String encoding, OutputStream out) {
        InputStream packed = new ByteArrayInputStream(body.toByteArray());
        try (InputStream in = encoding.equals("gzip") ? new GZIPInputStream(packed) : new InflaterInputStream(packed)) {
            ByteStreams.limit(in, bodyBytesMax).transferTo(out);
            return in.read() < 0;
        } catch (IOException damaged) {
            return false;
        }
    }

    /** The header has seconds or a date. */
    private static long retryAfterMillis(ResponseHeaders headers) {
        Long date = headers.getTimeMillis("retry-after");
        long millis = date == null ? 1000L * headers.getInt("retry-after", 0) : date - System.currentTimeMillis();
        return Math.max(0, Math.min(1000L * RETRY_AFTER_SECONDS_MAX, millis));
    }
}
