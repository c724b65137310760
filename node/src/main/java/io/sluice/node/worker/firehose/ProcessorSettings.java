package io.sluice.node.worker.firehose;

import com.google.common.io.BaseEncoding;
import io.sluice.api.v1.ProcessingStep;
import io.sluice.api.v1.RecordProcessing;
import io.sluice.node.api.stream.StreamErrors;
import io.sluice.node.worker.firehose.format.RecordRules;
import io.sluice.node.worker.firehose.format.RecordSplitter;
import io.sluice.node.worker.firehose.query.PartitionQuery;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The enabled processors of a destination, with their parameters. */
final class ProcessorSettings {
    private static final String SPLIT = "RecordDeAggregation";
    private static final String EXTRACT = "MetadataExtraction";
    private static final String APPEND = "AppendDelimiterToRecord";
    private static final int DELIMITER_BYTES_MAX = 32;

    private final Map<String, Map<String, String>> byType = new HashMap<>();

    ProcessorSettings(RecordProcessing given) {
        for (ProcessingStep step : given.getEnabled() ? given.getProcessorsList() : List.<ProcessingStep>of()) {
            StreamErrors.require(
                    List.of(SPLIT, EXTRACT, APPEND).contains(step.getType()),
                    "Sluice does not support the processor " + step.getType() + ".");
            Map<String, String> parameters = new HashMap<>();
            step.getParametersList().forEach(one -> parameters.put(one.getParameterName(), one.getParameterValue()));
            StreamErrors.require(
                    byType.put(step.getType(), parameters) == null,
                    "The processor " + step.getType() + " is given twice.");
        }
    }

    boolean isEmpty() {
        return byType.isEmpty();
    }

    boolean appendsNewlines() {
        StreamErrors.require(
                List.of("", "\\n", "Cg==").contains(parameter(APPEND, "Delimiter")),
                APPEND + " appends only a newline.");
        return byType.containsKey(APPEND);
    }

    boolean readsJson() {
        return byType.containsKey(EXTRACT) || parameter(SPLIT, "SubRecordType").equals("JSON");
    }

    PartitionQuery partitions(RecordRules rules) {
        return byType.containsKey(EXTRACT)
                ? PartitionQuery.parse(parameter(EXTRACT, "MetadataExtractionQuery"), rules)
                : PartitionQuery.NONE;
    }

    /** As on AWS, a conversion takes several objects in one record without a processor. */
    RecordSplitter splitter(boolean converts) {
        if (!byType.containsKey(SPLIT)) {
            return converts ? RecordSplitter.JSON_IF_VALID : RecordSplitter.NONE;
        }
        if (StreamErrors.oneOf("SubRecordType", parameter(SPLIT, "SubRecordType"), "JSON", "DELIMITED")
                .equals("JSON")) {
            return RecordSplitter.JSON;
        }
        String encoded = parameter(SPLIT, "Delimiter");
        byte[] delimiter =
                BaseEncoding.base64().canDecode(encoded) ? BaseEncoding.base64().decode(encoded) : new byte[0];
        StreamErrors.require(
                delimiter.length > 0 && delimiter.length <= DELIMITER_BYTES_MAX,
                "The Delimiter must be 1 to " + DELIMITER_BYTES_MAX + " bytes in base64.");
        return RecordSplitter.at(delimiter);
    }

    private String parameter(String type, String name) {
        return byType.getOrDefault(type, Map.of()).getOrDefault(name, "");
    }
}
