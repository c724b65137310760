package io.sluice.node.worker.handler;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.sluice.node.worker.handler.RequestFormat.ItemKey;
import io.sluice.node.worker.outbound.HttpResult;
import io.sluice.node.worker.pipe.Outcome;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Finds the failures in a response with a status of 2xx. Lambda and its emulator both answer 200 to an exception. */
final class LambdaResponses {
    private static final ObjectMapper JSON = JsonMapper.builder()
            .enable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS)
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .build();

    /** A list of failures in another spelling, within another object, or encoded twice. */
    private static final Pattern MISPLACED_FAILURES =
            Pattern.compile("(?i)batch_?item_?failures\\W{1,200}+item_?identifier");

    private static final Pattern INVOCATION = Pattern.compile("/2015-03-31/functions/[^/]+/invocations/?$");

    private LambdaResponses() {}

    /** Whether Lambda or its emulator has answered, whatever the format of the request was. */
    static boolean isOfAFunction(URI url, HttpResult response) {
        return response.functionError() || INVOCATION.matcher(url.getRawPath()).find();
    }

    /** {@code batchItemFailures} always count: on AWS, forgetting to switch them on deletes the failed messages. */
    static Outcome read(HttpResult response, List<ItemKey> items) {
        String body = response.body();
        JsonNode json = parse(body);
        if (response.functionError() || names(json, "errorType") || names(json, "errorMessage")) {
            String thrown = names(json, "errorMessage")
                    ? (json.path("errorType").asText() + " "
                            + json.path("errorMessage").asText())
                    : body;
            return Outcome.failed(items.size(), "the handler threw", thrown);
        }
        if (json.isMissingNode() && !body.isBlank()) {
            return Outcome.failed(items.size(), "the response is no JSON", body);
        }
        JsonNode failures = json.path("batchItemFailures");
        if (failures.isMissingNode() || failures.isNull() || (failures.isArray() && failures.isEmpty())) {
            return MISPLACED_FAILURES.matcher(body).find()
                    ? Outcome.failed(items.size(), "the response names failures, but not in batchItemFailures", body)
                    : Outcome.delivered(items.size());
        }
        Set<String> failed = new HashSet<>();
        failures.forEach(one -> failed.add(one.path("itemIdentifier").asText("")));
        if (!failures.isArray()
                || !items.stream().map(ItemKey::id).collect(Collectors.toSet()).containsAll(failed)) {
            return Outcome.failed(items.size(), "batchItemFailures names no item of the batch", body);
        }
        return new Outcome(results(items, failed), "the handler listed it in batchItemFailures", "", 0);
    }

    /** Python writes NaN and Infinity, and Lambda passes them on. */
    private static JsonNode parse(String body) {
        try {
            return JSON.readTree(body);
        } catch (JsonProcessingException | NumberFormatException e) {
            return MissingNode.getInstance();
        }
    }

    /** Results often have a field for errors that is null or empty. */
    private static boolean names(JsonNode json, String field) {
        JsonNode value = json.path(field);
        return value.isContainerNode()
                ? !value.isEmpty()
                : !value.asText("").isEmpty() && !value.equals(BooleanNode.FALSE);
    }

    /** Libraries list all ordered items that follow a failure, also of other message groups, without trying them. */
    private static List<Outcome.Result> results(List<ItemKey> items, Set<String> failed) {
        List<Outcome.Result> results = new ArrayList<>(items.size());
        Set<String> stopped = new HashSet<>();
        for (ItemKey item : items) {
            if (stopped.contains(item.order())) {
                results.add(Outcome.Result.RETURNED);
            } else if (failed.contains(item.id())) {
                results.add(stopped.isEmpty() ? Outcome.Result.FAILED : Outcome.Result.RETURNED);
                if (!item.order().isEmpty()) {
                    stopped.add(item.order());
                }
            } else {
                results.add(Outcome.Result.DELIVERED);
            }
        }
        return results;
    }
}
