package io.sluice.node.worker.firehose;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.node.model.stream.BatchPlan;
import io.sluice.node.worker.firehose.format.PlainFormat;
import io.sluice.node.worker.outbound.HttpResult;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class HttpTargetTest {
    @Test
    void aRefusalWithStatus200DoesNotRepeatTheAccessKey() {
        HttpTarget target = new HttpTarget(
                URI.create("https://example.com/in"),
                () -> Map.of("X-Amz-Firehose-Access-Key", "the-access-key"),
                PlainFormat.Compression.GZIP,
                Duration.ZERO,
                false);
        String body = "{\"errorMessage\": \"unknown key the-access-key\"}";

        Optional<String> failure = target.failure(
                new BatchPlan(1, 2, 0, 0, 1, "id", 0),
                new HttpResult(HttpResult.End.COMPLETE, 200, body, "", false, 0, Optional.empty()));

        assertThat(failure.orElseThrow()).endsWith("unknown key ****");
    }
}
