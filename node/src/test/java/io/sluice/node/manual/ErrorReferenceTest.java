package io.sluice.node.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.node.api.call.ApiError;
import io.sluice.node.api.call.ErrorShape;
import io.sluice.node.edge.call.StatusMapping;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Comparator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Generates the page of errors from {@link ErrorShape} and the comments of its constants. */
final class ErrorReferenceTest {
    private static final String INTRODUCTION = """
            # Errors

            Each error has a name, and a text that gives its cause. Let programs test the name.
            [Clients](../clients.md#errors) tells which errors are retried, and what to do after the others.

            - Over gRPC, the name is in the trailer `sluice-error-code`. Sluice's clients show it as `code`. They add
              codes of their own, such as `TlsRequired`.
            - Over AWS's protocols, an error of AWS's model has the name and HTTP status that the called service gives
              it. For example, SNS calls a denial `AuthorizationError`, and Kinesis reports throttling as
              `ProvisionedThroughputExceededException`. Temporary errors that the model lacks, such as
              `InsufficientStorage`, have the status 503.
            - Some errors have a second name, the *query code*. SQS and SNS use it in failed entries of batches and in
              the query protocol, and boto3 reports it for these two services.
            - AWS's protocols also report an unknown operation (`UnknownOperationException`), a malformed request
              (`SerializationException`), and one above `edge.messageBytesMax` (`RequestEntityTooLargeException`).
            """;

    @Test
    void thePageExplainsEveryError() throws IOException {
        String source =
                Files.readString(Manual.ROOT.resolve("node/src/main/java/io/sluice/node/api/call/ErrorShape.java"));

        Manual.checkReference(
                "errors.md",
                getClass(),
                INTRODUCTION
                        + "\n## Caused by the cluster\n" + table(source, false)
                        + "\n## Caused by the request\n" + table(source, true));
    }

    private static String table(String source, boolean senderFault) {
        return Stream.of(ErrorShape.values())
                .filter(shape -> shape.senderFault() == senderFault)
                .sorted(Comparator.comparing(ErrorShape::shapeName))
                .map(shape -> row(shape, source))
                .collect(
                        Collectors.joining("", Manual.tableHeader("name", "meaning", "gRPC status", "query code"), ""));
    }

    private static String row(ErrorShape shape, String source) {
        Matcher comment =
                Pattern.compile("/\\*\\*(.*)\\*/\\s+" + shape.name() + "\\(").matcher(source);
        assertThat(comment.find()).as("%s has a comment of one line", shape).isTrue();
        return Manual.row(
                "`" + shape.shapeName() + "`",
                Manual.prose(comment.group(1)),
                StatusMapping.status(new ApiError(shape, "")).getCode().name(),
                shape.queryCode().equals(shape.shapeName()) ? "" : "`" + shape.queryCode() + "`");
    }
}
