package io.sluice.client.cli.template;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Translates the queues and streams that invoke a function into pipes with a handler. */
record EventSources(Resources resources, Functions functions) {
    private static final int BATCH_MAX = 1_000;
    private static final int ATTEMPTS_MAX = 10_000;

    /** A pipe's pause between the attempts of a record grows to this length within the first few. */
    private static final int RETRY_PAUSE_SECONDS = 30;

    private static final int EARLY_ATTEMPTS = 6;

    /** An {@code AWS::Lambda::EventSourceMapping}. Returns false if it is skipped. */
    boolean addMapping(Value resource) {
        Value properties = resource.member("Properties");
        Value source = properties.member("EventSourceArn");
        String service = resources.stack.serviceOf(source);
        if (!service.matches("sqs|kinesis")) {
            resources.note(
                    resource, "skipped, because its source is no queue or stream, or comes from a skipped resource");
            return false;
        }
        Functions.Target function = functions.find(properties.member("FunctionName"));
        return add(resource, resource.name(), function, service.equals("sqs") ? Kind.QUEUE : Kind.STREAM, source);
    }

    /** The properties of SAM's events have the same names. Returns false if it is skipped. */
    boolean add(Value declared, String name, Functions.Target function, Kind kind, Value source) {
        Value properties = declared.member("Properties");
        if (!functions.isCalled(function, declared, name, kind, source)) {
            return false;
        }
        int concurrencyMax =
                properties.member("ScalingConfig").member("MaximumConcurrency").numberOr(Integer.MAX_VALUE);
        Draft pipe = functions.addPipe(resources.find(kind, source), name, function, declared, concurrencyMax);
        addBatching(pipe, properties);
        addFilter(pipe, properties.member("FilterCriteria").member("Filters"), kind == Kind.QUEUE ? "body" : "data");
        // A pipe always honours batchItemFailures.
        var unused = properties.member("FunctionResponseTypes").elements();
        if (kind == Kind.STREAM) {
            addStart(pipe, properties);
            addRetries(pipe, name, properties);
            Value window = properties.member("TumblingWindowInSeconds");
            if (window.numberOr(0) > 0) {
                resources.omit(window, "a pipe passes no state from one call to the next");
            }
        }
        return true;
    }

    void addBatching(Draft pipe, Value properties) {
        Value size = properties.member("BatchSize");
        if (size.numberOr(0) > BATCH_MAX) {
            resources.note(size, "lowered to " + BATCH_MAX + ", the most that a pipe sends in a call");
            pipe.set("batchSize", size, BATCH_MAX);
        } else {
            pipe.copy("batchSize", size);
        }
        pipe.copy("windowSeconds", properties.member("MaximumBatchingWindowInSeconds"));
    }

    /** A pipe's filter sees only the content. To leave a part of a pattern out would pass or drop the wrong items. */
    private static void addFilter(Draft pipe, Value filters, String content) {
        List<JsonNode> patterns = new ArrayList<>();
        for (Value filter : filters.elements()) {
            Value pattern = filter.member("Pattern");
            ObjectNode parsed = Json.object(pattern);
            pattern.require(
                    parsed.size() == 1 && parsed.path(content).isObject(),
                    "a pipe can filter only by the JSON fields under '" + content + "'");
            patterns.add(parsed.path(content));
        }
        if (!patterns.isEmpty()) {
            pipe.set("filter", filters, Json.newObject().arrayNode().addAll(patterns));
        }
    }

    private static void addStart(Draft pipe, Value properties) {
        Value position = properties.member("StartingPosition");
        pipe.set(
                "from",
                position,
                switch (position.textOr("TRIM_HORIZON")) {
                    case "TRIM_HORIZON" -> "oldest";
                    case "LATEST" -> "latest";
                    case "AT_TIMESTAMP" -> timeOf(properties.member("StartingPositionTimestamp"));
                    default -> throw position.wrong("must be TRIM_HORIZON, LATEST or AT_TIMESTAMP");
                });
    }

    private static String timeOf(Value seconds) {
        seconds.require(seconds.text().matches("\\d{1,11}(\\.\\d*)?"), "must be seconds since 1970");
        return Instant.ofEpochMilli(Math.round(1000 * Double.parseDouble(seconds.text())))
                .toString();
    }

    /** Where Lambda would give a record up, a pipe puts it into a queue. It counts attempts, and not their time. */
    private void addRetries(Draft pipe, String name, Value properties) {
        int retries = properties.member("MaximumRetryAttempts").numberOr(-1);
        int ageSeconds = properties.member("MaximumRecordAgeInSeconds").numberOr(-1);
        if (retries < 0 && ageSeconds < 0) {
            return;
        }
        int attempts = Math.min(
                retries < 0 ? ATTEMPTS_MAX : retries + 1,
                ageSeconds < 0 ? ATTEMPTS_MAX : EARLY_ATTEMPTS + ageSeconds / RETRY_PAUSE_SECONDS);
        Value onFailure = properties.member("DestinationConfig").member("OnFailure");
        Value destination = onFailure.member("Destination");
        var unusedType = onFailure.member("Type").isGiven();
        pipe.set("maxAttempts", properties, Math.min(ATTEMPTS_MAX, attempts))
                .set("deadLetterQueue", destination, resources.queueForFailures(destination, name, false));
        if (resources.stack.serviceOf(destination).equals("sqs")) {
            resources.note(
                    destination, "gets the failed records themselves, and not Lambda's description of their batch");
        }
    }
}
