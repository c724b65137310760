package io.sluice.node.worker.handler;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.api.v1.Message;
import io.sluice.node.api.stream.HandlerSettings;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.stream.PipeHandler;
import io.sluice.node.worker.outbound.HttpResult;
import io.sluice.node.worker.pipe.Outcome;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A batch of four messages, of which a and c are in one message group. */
final class LambdaResponsesTest {
    private static final List<Message> BATCH = Stream.of("a1", "b2", "c1", "d3")
            .map(text -> Message.newBuilder()
                    .setMessageId(text.substring(0, 1))
                    .putAttributes("MessageGroupId", text.substring(1))
                    .build())
            .toList();

    /** The results by their first letters. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            q      | ''                                                                 | DDDD
            q      | null                                                               | DDDD
            q      | "done"                                                             | DDDD
            q      | {"errorMessage": null, "errorType": ""}                            | DDDD
            q      | {"mean": NaN, "max": -Infinity}                                    | DDDD
            q.fifo | {"batchItemFailures": [{"itemIdentifier": "b"}, {"itemIdentifier": "d"}]} | DFDR
            q      | {"batchItemFailures": null}                                        | DDDD
            q      | {"batchItemFailures": []}                                          | DDDD
            q      | {"batchItemFailures": [{"itemIdentifier": "a"}]}                   | FDDD
            q.fifo | {"batchItemFailures": [{"itemIdentifier": "a"}]}                   | FDRD
            q.fifo | {"batchItemFailures": [{"itemIdentifier": "c"}]}                   | DDFD
            q      | {"batchItemFailures": [{"itemIdentifier": "x"}]}                   | FFFF
            q      | {"batchItemFailures": [{"itemIdentifier": null}]}                  | FFFF
            q      | {"batchItemFailures": [{"id": "a"}]}                               | FFFF
            q      | {"batchItemFailures": ["a"]}                                       | FFFF
            q      | {"batchItemFailures": "a"}                                         | FFFF
            q      | {"BatchItemFailures": [{"ItemIdentifier": "a"}]}                   | FFFF
            q      | {"batch_item_failures": [{"item_identifier": "a"}]}                | FFFF
            q      | {"body": {"batchItemFailures": [{"itemIdentifier": "a"}]}}         | FFFF
            q      | "{\\"batchItemFailures\\": [{\\"itemIdentifier\\": \\"a\\"}]}"         | FFFF
            q      | {"BatchItemFailures": []}                                          | DDDD
            q      | {"itemIdentifier": "a"}                                            | DDDD
            q      | {"errorType": "ValueError", "errorMessage": "no"}                  | FFFF
            q      | {"errorMessage": "Runtime exited"}                                 | FFFF
            q      | Task timed out after 3.00 seconds                                  | FFFF
            q      | {} and more                                                        | FFFF
            """)
    void aStatusOf200CanBeAFailure(String queue, String body, String results) {
        assertThat(read(queue, body, false).results().stream()
                        .map(result -> result.name().substring(0, 1))
                        .collect(Collectors.joining()))
                .isEqualTo(results);
    }

    @Test
    void theReasonIsOneShortLineAndTheErrorHasNoTextOfTheHandler() {
        Outcome outcome =
                read("q", "{\"errorType\": \"E\", \"errorMessage\": \"a\\nb\\u0000" + "c".repeat(999) + "\"}", false);

        assertThat(outcome.reason()).startsWith("the handler threw: E a b c").hasSize(256);
        assertThat(outcome.error()).isEqualTo("the handler threw");
    }

    @Test
    void lambdasHeaderFailsTheBatch() {
        assertThat(read("q", "{}", true).results()).containsOnly(Outcome.Result.FAILED);
    }

    private static Outcome read(String queue, String body, boolean functionError) {
        var settings = new HandlerSettings(
                new PipeHandler(List.of(), "lambda", "", 0, 0, 0, 0, 0, ""),
                new ResourceName(ResourceKind.QUEUE, "000000000000", queue));
        var response = new HttpResult(HttpResult.End.COMPLETE, 200, body, "", functionError, 0, Optional.empty());
        return LambdaResponses.read(
                response,
                BATCH.stream()
                        .map(new MessageFormat("us-east-1", settings)::key)
                        .toList());
    }
}
