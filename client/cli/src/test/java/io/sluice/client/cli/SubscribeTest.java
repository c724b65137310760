package io.sluice.client.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.sluice.api.v1.DescribeDeliveryStreamRequest;
import io.sluice.api.v1.DescribeDeliveryStreamResponse;
import io.sluice.api.v1.DescribeStreamSummaryRequest;
import io.sluice.api.v1.DescribeStreamSummaryResponse;
import io.sluice.api.v1.FirehoseServiceGrpc.FirehoseServiceImplBase;
import io.sluice.api.v1.GetQueueAttributesRequest;
import io.sluice.api.v1.GetQueueAttributesResponse;
import io.sluice.api.v1.QueueServiceGrpc.QueueServiceImplBase;
import io.sluice.api.v1.StreamServiceGrpc.StreamServiceImplBase;
import io.sluice.api.v1.SubscribeRequest;
import io.sluice.api.v1.SubscribeResponse;
import io.sluice.api.v1.TopicServiceGrpc.TopicServiceImplBase;
import io.sluice.client.cli.Terminal.Ended;
import io.sluice.client.cli.support.ExitCode;
import io.sluice.client.transport.ErrorTrailer;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A subscription of something that does not exist would drop every message. */
@Timeout(60)
final class SubscribeTest {
    @RegisterExtension
    private final Terminal terminal = new Terminal();

    private final List<String> subscribed = new CopyOnWriteArrayList<>();

    @ParameterizedTest
    @ValueSource(
            strings = {
                "typo",
                "typo --protocol kinesis",
                "arn:aws:sqs:us-east-1:000000000000:typo",
                "arn:aws:kinesis:us-east-1:000000000000:stream/typo",
                "arn:aws:firehose:us-east-1:000000000000:deliverystream/typo --protocol firehose",
                "+15555550100 --dead-letter-queue arn:aws:sqs:us-east-1:000000000000:typo"
            })
    void whatDoesNotExistIsRefused(String words) throws IOException {
        Ended ended = subscribe(words, "QueueDoesNotExist", "ResourceNotFoundException");

        assertThat(ended.code()).isEqualTo(ExitCode.NOT_FOUND);
        assertThat(subscribed).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"arn:aws:sqs:us-east-1:111122223333:theirs", "arn:aws:kinesis:us-east-1:111122223333:stream/s"})
    void whatTheKeyMayNotLookUpIsSubscribed(String arn) throws IOException {
        Ended ended = subscribe(arn, "AccessDeniedException", "AccessDeniedException");

        assertThat(ended.code()).isZero();
        assertThat(subscribed).containsExactly(arn);
    }

    private Ended subscribe(String words, String queueError, String streamError) throws IOException {
        var queues = new QueueServiceImplBase() {
            @Override
            public void getQueueAttributes(
                    GetQueueAttributesRequest request, StreamObserver<GetQueueAttributesResponse> out) {
                refuse(queueError, out);
            }
        };
        var streams = new StreamServiceImplBase() {
            @Override
            public void describeStreamSummary(
                    DescribeStreamSummaryRequest request, StreamObserver<DescribeStreamSummaryResponse> out) {
                refuse(streamError, out);
            }
        };
        var deliveryStreams = new FirehoseServiceImplBase() {
            @Override
            public void describeDeliveryStream(
                    DescribeDeliveryStreamRequest request, StreamObserver<DescribeDeliveryStreamResponse> out) {
                refuse(streamError, out);
            }
        };
        var topics = new TopicServiceImplBase() {
            @Override
            public void subscribe(SubscribeRequest request, StreamObserver<SubscribeResponse> out) {
                subscribed.add(request.getEndpoint());
                out.onNext(SubscribeResponse.getDefaultInstance());
                out.onCompleted();
            }
        };
        String node = terminal.serve(queues, streams, deliveryStreams, topics);
        return terminal.run(("topic subscribe events " + words + " --endpoints " + node).split(" "));
    }

    private static void refuse(String code, StreamObserver<?> out) {
        Metadata trailers = new Metadata();
        trailers.put(ErrorTrailer.KEY, code);
        out.onError(Status.INVALID_ARGUMENT.withDescription("No.").asRuntimeException(trailers));
    }
}
