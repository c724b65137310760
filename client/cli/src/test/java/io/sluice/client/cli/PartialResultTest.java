package io.sluice.client.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.sluice.api.v1.DescribeStreamSummaryRequest;
import io.sluice.api.v1.DescribeStreamSummaryResponse;
import io.sluice.api.v1.EncryptionServiceGrpc.EncryptionServiceImplBase;
import io.sluice.api.v1.ListEncryptionKeysRequest;
import io.sluice.api.v1.ListEncryptionKeysResponse;
import io.sluice.api.v1.QueueServiceGrpc.QueueServiceImplBase;
import io.sluice.api.v1.SearchMessagesRequest;
import io.sluice.api.v1.SearchMessagesResponse;
import io.sluice.api.v1.StreamServiceGrpc.StreamServiceImplBase;
import io.sluice.client.cli.Terminal.Ended;
import io.sluice.client.cli.support.ExitCode;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A verb that has only a part of its result shows that part, and fails. */
@Timeout(60)
final class PartialResultTest {
    @RegisterExtension
    private final Terminal terminal = new Terminal();

    @Test
    void aStreamWithoutItsSize() throws IOException {
        String node = terminal.serve(new StreamServiceImplBase() {
            @Override
            public void describeStreamSummary(
                    DescribeStreamSummaryRequest request, StreamObserver<DescribeStreamSummaryResponse> out) {
                answer(!request.getWithStoredBytes(), DescribeStreamSummaryResponse.getDefaultInstance(), out);
            }
        });

        Ended ended = terminal.run("stream", "describe", "s", "--endpoints", node);

        assertThat(ended.out()).contains("retention_hours");
        assertThat(ended.code()).isEqualTo(ExitCode.ERROR);
    }

    @Test
    void encryptionKeysWithoutTheirUses() throws IOException {
        String node = terminal.serve(new EncryptionServiceImplBase() {
            @Override
            public void listEncryptionKeys(
                    ListEncryptionKeysRequest request, StreamObserver<ListEncryptionKeysResponse> out) {
                answer(!request.getFindUses(), ListEncryptionKeysResponse.getDefaultInstance(), out);
            }
        });

        Ended ended = terminal.run("encryption", "list", "--endpoints", node);

        assertThat(ended.out()).contains("NEEDED BY");
        assertThat(ended.code()).isEqualTo(ExitCode.ERROR);
    }

    @Test
    void aDeleteOfWhichOneFails() throws IOException {
        terminal.run("queue", "create", "q");
        terminal.run("send", "q", "a");
        String receipt = terminal.run("receive", "q", "-o", "json")
                .json()
                .findValue("receipt")
                .asText();

        assertThat(terminal.run("delete", "q", "wrong", receipt).code()).isEqualTo(ExitCode.ERROR);
        assertThat(terminal.cluster().size("q")).isZero();
    }

    @Test
    void aSearchGoesToTheEndOfTheQueue() throws IOException {
        AtomicInteger pages = new AtomicInteger();
        String node = terminal.serve(new QueueServiceImplBase() {
            @Override
            public void searchMessages(SearchMessagesRequest request, StreamObserver<SearchMessagesResponse> out) {
                var page = SearchMessagesResponse.newBuilder().setScanned(6_000_000);
                answer(true, page.setMore(pages.incrementAndGet() < 3).build(), out);
            }
        });

        assertThat(terminal.run("msg", "search", "q", "true", "--endpoints", node)
                        .out())
                .startsWith("found 0 of 18,000,000");
    }

    private static <T> void answer(boolean succeeds, T response, StreamObserver<T> out) {
        if (succeeds) {
            out.onNext(response);
            out.onCompleted();
        } else {
            out.onError(Status.UNIMPLEMENTED.asRuntimeException());
        }
    }
}
