package io.sluice.node.worker.handler;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.node.edge.resource.JsonObjects;
import io.sluice.node.worker.handler.RequestFormat.ItemKey;
import io.sluice.node.worker.outbound.HandlerClient;
import io.sluice.node.worker.pipe.Outcome;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds the failures in a response with a status of 2xx. Lambda and its emulator both answer 200 to an exception. */
final class LambdaResponses {
    private LambdaResponses() {}

    /** {@code batchItemFailures} always count: on AWS, forgetting to switch them on deletes the failed messages. */
    static Outcome read(HandlerClient.Response response, List<ItemKey> items) {
        String body = response.body();
        JsonNode json = JsonObjects.parseValue(body);
        if (response.functionError() || json.has("errorType") || json.has("errorMessage")) {
            String thrown = json.has("errorMessage")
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
            return Outcome.delivered(items.size());
        }
        Set<String> failed = new HashSet<>();
        failures.forEach(one -> failed.add(one.path("itemIdentifier").asText("")));
        if (!failures.isArray()
                || !items.stream().map(ItemKey::id).collect(Collectors.toSet()).containsAll(failed)) {
            return Outcome.failed(items.size(), "batchItemFailures names no item of the batch", body);
        }
        return new Outcome(results(items, failed), "the handler listed it in batchItemFailures", "", 0);
    }

    private static List<Outcome.Result> results(List<ItemKey> items, Set<String> failed) {
        List<Outcome.Result> results = new ArrayList<>(items.size());
        Set<String> stopped = new HashSet<>();
        for (ItemKey item : items) {
            String key = item.order();
            if (stopped.contains(key)) {
                // Libraries list all that follow a failure, without having tried them.
                results.add(Outcome.Result.RETURNED);
            } else if (failed.contains(item.id())) {
                results.add(Outcome.Result.FAILED);
                if (!key.isEmpty()) {
                    stopped.add(key);
                }
            } else {
                results.add(Outcome.Result.DELIVERED);
            }
        }
        return results;
    }
}
