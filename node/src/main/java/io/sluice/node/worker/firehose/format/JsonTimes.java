package io.sluice.node.worker.firehose.format;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;

/**
 * Reads times as Firehose's deserializers do. If a value is none, each method throws a {@link DateTimeException} that
 * says why, without quoting it.
 */
public interface JsonTimes {
    /** One without an offset is in UTC. */
    Instant time(JsonNode value);

    LocalDate date(JsonNode value);

    /** For a value without a type, where a number such as 20270131 is a day. */
    default Instant timeOrDay(JsonNode value) {
        return time(value);
    }
}
