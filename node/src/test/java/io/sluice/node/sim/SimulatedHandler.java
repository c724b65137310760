package io.sluice.node.sim;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.node.api.message.JsonObjects;
import io.sluice.node.worker.outbound.HttpClient;
import io.sluice.node.worker.outbound.HttpResult;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * A handler, or an endpoint of Firehose, in simulated time. It fails each item whose text begins with "bad", and skips
 * a call whose webhook-id it has processed, as Standard Webhooks advises.
 */
final class SimulatedHandler {
    private static final int WORK_MILLIS = 50;

    /** The texts that it has processed, in the order of their first time. */
    final Set<String> processed = new LinkedHashSet<>();

    Outage outage = Outage.NONE;

    /** Whether it names bad items in {@code batchItemFailures}, instead of failing their whole batch. */
    boolean namesFailures;

    /** Its status for a call with a bad item. */
    int statusOfBadItems = 500;

    /** What it asks for in {@code Retry-After}, with each status. */
    long retryAfterMillis;

    /** Good items that fail this time. */
    Predicate<String> unlucky = text -> false;

    /** Whether it goes on with a batch after a failed item, and names only those that fail. */
    boolean triesAllItems;

    /** Whether it answers 504 to a call, whatever its items are. */
    BooleanSupplier failsCall = () -> false;

    int calls;

    /** The most connections that were open at once. */
    int openMax;

    private final Set<String> ids = new HashSet<>();

    @SuppressWarnings("UndefinedEquals") // each request is its own future
    private final Map<CompletableFuture<HttpResult>, SimulatedProcess> open = new HashMap<>();

    /** What it does with every call. */
    enum Outage {
        NONE,
        REFUSES_CONNECTIONS,
        ACCEPTS_AND_CLOSES,
        ANSWERS_401,
        ANSWERS_500,
        ANSWERS_503,
        ANSWERS_504,
        HANGS,
        THROWS,
        NAMES_ALL_ITEMS,
        WORKS_BUT_ANSWERS_LATE
    }

    private record Item(String id, String text) {}

    HttpClient.Call call(SimulatedProcess caller, Map<String, String> headers, byte[] body, Duration timeout) {
        calls++;
        CompletableFuture<HttpResult> result = new CompletableFuture<>();
        open.entrySet()
                .removeIf(call -> call.getKey().isDone() || call.getValue().hasEnded());
        open.put(result, caller);
        openMax = Math.max(openMax, open.size());
        Optional<HttpResult> answer = answer(headers, new String(body, StandardCharsets.UTF_8));
        caller.after(
                answer.map(one -> one.status() == 200 ? WORK_MILLIS : 2L).orElse(timeout.toMillis()),
                () -> result.complete(answer.orElse(HttpResult.without(HttpResult.End.BROKEN, "did not answer"))));
        return new HttpClient.Call(result, CompletableFuture.allOf(), () -> {});
    }

    /** Empty if it gives none. */
    private Optional<HttpResult> answer(Map<String, String> headers, String body) {
        List<Item> items = items(body);
        return switch (outage) {
            case NONE -> Optional.of(failsCall.getAsBoolean() ? response(504, "") : work(headers, items));
            case REFUSES_CONNECTIONS -> Optional.of(HttpResult.without(HttpResult.End.NOT_SENT, "is unreachable"));
            case ACCEPTS_AND_CLOSES -> Optional.of(HttpResult.without(HttpResult.End.BROKEN, "broke off its response"));
            case ANSWERS_401, ANSWERS_500, ANSWERS_503, ANSWERS_504 ->
                Optional.of(response(Integer.parseInt(outage.name().substring("ANSWERS_".length())), ""));
            case HANGS -> Optional.empty();
            case THROWS -> Optional.of(response(200, "{\"errorMessage\": \"no database\"}"));
            case NAMES_ALL_ITEMS -> Optional.of(items.get(0).id().isEmpty() ? response(500, "") : naming(items));
            case WORKS_BUT_ANSWERS_LATE -> Optional.of(work(headers, items)).filter(any -> false);
        };
    }

    private HttpResult work(Map<String, String> headers, List<Item> items) {
        String id = headers.getOrDefault("webhook-id", headers.getOrDefault("X-Amz-Firehose-Request-Id", ""));
        Predicate<Item> works = item -> !item.text().startsWith("bad") && !unlucky.test(item.text());
        List<Item> good =
                (triesAllItems ? items.stream().filter(works) : items.stream().takeWhile(works)).toList();
        if (!ids.contains(id)) {
            good.forEach(item -> processed.add(item.text()));
        }
        if (good.size() < items.size()) {
            return namesFailures
                    ? naming(items.stream().filter(item -> !good.contains(item)).toList())
                    : response(statusOfBadItems, "");
        }
        ids.add(id);
        return response(200, "{\"requestId\": \"" + id + "\"}");
    }

    private HttpResult naming(List<Item> failed) {
        return response(
                200,
                failed.stream()
                        .map(item -> "{\"itemIdentifier\": \"" + item.id() + "\"}")
                        .collect(Collectors.joining(",", "{\"batchItemFailures\": [", "]}")));
    }

    private HttpResult response(int status, String body) {
        return new HttpResult(HttpResult.End.COMPLETE, status, body, "", false, retryAfterMillis, Optional.empty());
    }

    private static List<Item> items(String body) {
        JsonNode json = JsonObjects.parseValue(body);
        List<Item> items = new ArrayList<>();
        json.path("records").forEach(record -> items.add(new Item("", decode(record))));
        json.path("Records")
                .forEach(record -> items.add(
                        record.has("kinesis")
                                ? new Item(
                                        record.at("/kinesis/sequenceNumber").asText(), decode(record.path("kinesis")))
                                : new Item(
                                        record.path("messageId").asText(),
                                        record.path("body").asText())));
        return items.isEmpty() ? List.of(new Item("", body)) : items;
    }

    private static String decode(JsonNode record) {
        return new String(Base64.getDecoder().decode(record.path("data").asText()), StandardCharsets.UTF_8).strip();
    }
}
