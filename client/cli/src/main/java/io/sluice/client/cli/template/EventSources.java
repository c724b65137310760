package io.sluice.client.cli.template;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Translates the queues and streams that invoke a function into pipes with a handler. */
record EventSources(Resources resources, Functions functions) {
    private static final int BATCH_MAX = 1_000;

    /** An {@code AWS::Lambda::EventSourceMapping}. Returns false if it is skipped. */
    boolean addMapping(Value resource) {
        Value properties = resource.member("Properties");
        Value source = properties.member("EventSourceArn");
        String service = serviceOf(source);
        if (!service.matches("sqs|kinesis")) {
            resources.note(
                    resource, "skipped, because its source is no queue or stream, or comes from a skipped resource");
            return false;
        }
        Functions.Target function = functions.find(properties.member("FunctionName"));
        return add(resource, resource.name(), function, service.equals("sqs") ? Kind.QUEUE : Kind.STREAM, source);
    }

    /** Evaluates a copy, so that no made-up ARN of a skipped resource stays in the value. */
    private String serviceOf(Value arn) {
        return resources
                .stack
                .withPlaceholders(() -> arn.replacedBy(arn.unevaluated()).textOr(""))
                .replaceFirst("arn:[^:]*:(\\w*):.*", "$1");
    }

    /** The properties of SAM's events have the same names. Returns false if it is skipped. */
    boolean add(Value declared, String name, Functions.Target function, Kind kind, Value source) {
        Value properties = declared.member("Properties");
        if (!properties.member("Enabled").flagOr(true)) {
            resources.note(declared, "skipped, because it is not enabled; pause or delete a pipe that it already has");
            return false;
        }
        if (!functions.isCallable(function, declared)) {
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
            addRetries(pipe, properties);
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

    /** A pipe drops no record, so it can limit the attempts only with a queue for those that fail. */
    private void addRetries(Draft pipe, Value properties) {
        Value retries = properties.member("MaximumRetryAttempts");
        if (retries.numberOr(-1) < 0) {
            return;
        }
        Value onFailure = properties.member("DestinationConfig").member("OnFailure");
        Value destination = onFailure.member("Destination");
        if (!serviceOf(destination).equals("sqs")) {
            resources.note(retries, "skipped, because OnFailure names no queue; a record is tried until it expires");
            return;
        }
        var unusedType = onFailure.member("Type").isGiven();
        var unusedQueue = resources.find(Kind.QUEUE, destination);
        pipe.set("maxAttempts", retries, Math.min(10_000, retries.numberOr(0) + 1))
                .set("deadLetterQueue", destination, resources.nameIn(Kind.QUEUE, destination));
        resources.note(destination, "gets the failed records themselves, and not Lambda's description of their batch");
    }
}
