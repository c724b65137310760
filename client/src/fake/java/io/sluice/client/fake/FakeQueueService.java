package io.sluice.client.fake;

import io.grpc.stub.StreamObserver;
import io.sluice.api.v1.BrowseMessagesRequest;
import io.sluice.api.v1.BrowseMessagesResponse;
import io.sluice.api.v1.ChangeMessageVisibilityBatchRequest;
import io.sluice.api.v1.ChangeMessageVisibilityBatchResponse;
import io.sluice.api.v1.ChangeMessageVisibilityRequest;
import io.sluice.api.v1.ChangeMessageVisibilityResponse;
import io.sluice.api.v1.ConsumeRequest;
import io.sluice.api.v1.ConsumeResponse;
import io.sluice.api.v1.CreateQueueRequest;
import io.sluice.api.v1.CreateQueueResponse;
import io.sluice.api.v1.DeleteAndSendBatchRequest;
import io.sluice.api.v1.DeleteAndSendBatchResponse;
import io.sluice.api.v1.DeleteMessageBatchRequest;
import io.sluice.api.v1.DeleteMessageBatchResponse;
import io.sluice.api.v1.DeleteMessageRequest;
import io.sluice.api.v1.DeleteMessageResponse;
import io.sluice.api.v1.DeleteQueueRequest;
import io.sluice.api.v1.DeleteQueueResponse;
import io.sluice.api.v1.GetQueueAttributesRequest;
import io.sluice.api.v1.GetQueueAttributesResponse;
import io.sluice.api.v1.GetQueueUrlRequest;
import io.sluice.api.v1.GetQueueUrlResponse;
import io.sluice.api.v1.ListQueuesRequest;
import io.sluice.api.v1.ListQueuesResponse;
import io.sluice.api.v1.PurgeQueueRequest;
import io.sluice.api.v1.PurgeQueueResponse;
import io.sluice.api.v1.ReceiveMessageRequest;
import io.sluice.api.v1.ReceiveMessageResponse;
import io.sluice.api.v1.SendMessageBatchRequest;
import io.sluice.api.v1.SendMessageBatchResponse;
import io.sluice.api.v1.SendMessageRequest;
import io.sluice.api.v1.SendMessageResponse;
import io.sluice.api.v1.SetQueueAttributesRequest;
import io.sluice.api.v1.SetQueueAttributesResponse;
import java.util.HashMap;
import java.util.Map;

/** The fake's face: says which part of the fake does each operation. */
final class FakeQueueService extends FakeSchedules {
    private final FakeNode node;
    private final FakeCluster cluster;
    private final FakeAnswers answers;
    private final FakeDirectory queues;
    private final FakeMessages messages;

    FakeQueueService(FakeNode node, FakeCluster cluster) {
        super(cluster);
        this.node = node;
        this.cluster = cluster;
        this.answers = new FakeAnswers(node, cluster);
        this.queues = new FakeDirectory(cluster);
        this.messages = new FakeMessages(cluster);
    }

    @Override
    public void createQueue(CreateQueueRequest request, StreamObserver<CreateQueueResponse> out) {
        answers.answer("CreateQueue", request.getRequestId(), out, () -> queues.create(request));
    }

    @Override
    public void deleteQueue(DeleteQueueRequest request, StreamObserver<DeleteQueueResponse> out) {
        answers.answer("DeleteQueue", request.getRequestId(), out, () -> queues.delete(request));
    }

    @Override
    public void getQueueUrl(GetQueueUrlRequest request, StreamObserver<GetQueueUrlResponse> out) {
        answers.answer("GetQueueUrl", "", request.getQueueName(), out, queue -> queues.url(request));
    }

    @Override
    public void listQueues(ListQueuesRequest request, StreamObserver<ListQueuesResponse> out) {
        answers.answer("ListQueues", "", out, () -> queues.list(request));
    }

    @Override
    public void getQueueAttributes(GetQueueAttributesRequest request, StreamObserver<GetQueueAttributesResponse> out) {
        answers.answer("GetQueueAttributes", "", request.getQueueUrl(), out, queue -> {
            Map<String, String> all = new HashMap<>(queue.attributes());
            all.put("ApproximateNumberOfMessages", Integer.toString(queue.visible()));
            return GetQueueAttributesResponse.newBuilder().putAllAttributes(all).build();
        });
    }

    @Override
    public void setQueueAttributes(SetQueueAttributesRequest request, StreamObserver<SetQueueAttributesResponse> out) {
        answers.answer("SetQueueAttributes", request.getRequestId(), request.getQueueUrl(), out, queue -> {
            queue.attributes().putAll(request.getAttributesMap());
            return SetQueueAttributesResponse.getDefaultInstance();
        });
    }

    @Override
    public void purgeQueue(PurgeQueueRequest request, StreamObserver<PurgeQueueResponse> out) {
        answers.answer("PurgeQueue", request.getRequestId(), request.getQueueUrl(), out, queue -> {
            queue.purge();
            return PurgeQueueResponse.getDefaultInstance();
        });
    }

    @Override
    public void sendMessage(SendMessageRequest request, StreamObserver<SendMessageResponse> out) {
        answers.answer(
                "SendMessage",
                request.getRequestId(),
                request.getQueueUrl(),
                out,
                queue -> messages.send(queue, request));
    }

    @Override
    public void sendMessageBatch(SendMessageBatchRequest request, StreamObserver<SendMessageBatchResponse> out) {
        answers.answer(
                "SendMessageBatch",
                request.getRequestId(),
                request.getQueueUrl(),
                out,
                queue -> messages.sendBatch(queue, request));
    }

    @Override
    public void receiveMessage(ReceiveMessageRequest request, StreamObserver<ReceiveMessageResponse> out) {
        answers.answer(
                "ReceiveMessage",
                request.getRequestId(),
                out,
                () -> messages.receive(request, answers.in(request.getQueueUrl(), FakeQueue::visibilitySeconds)));
    }

    @Override
    public void deleteMessage(DeleteMessageRequest request, StreamObserver<DeleteMessageResponse> out) {
        answers.answer(
                "DeleteMessage",
                request.getRequestId(),
                request.getQueueUrl(),
                out,
                queue -> messages.delete(queue, request));
    }

    @Override
    public void deleteMessageBatch(DeleteMessageBatchRequest request, StreamObserver<DeleteMessageBatchResponse> out) {
        answers.answer(
                "DeleteMessageBatch",
                request.getRequestId(),
                request.getQueueUrl(),
                out,
                queue -> messages.deleteBatch(queue, request));
    }

    @Override
    public void deleteAndSendBatch(DeleteAndSendBatchRequest request, StreamObserver<DeleteAndSendBatchResponse> out) {
        if (cluster.outputs().areUnknown()) {
            super.deleteAndSendBatch(request, out);
            return;
        }
        answers.answer("DeleteAndSendBatch", request.getRequestId(), request.getQueueUrl(), out, queue -> {
            var failures = cluster.outputs().deleteAndSend(queue, request.getEntriesList());
            DeleteAndSendBatchResponse.Builder response = DeleteAndSendBatchResponse.newBuilder();
            for (int i = 0; i < failures.size(); i++) {
                String id = request.getEntries(i).getId();
                failures.get(i)
                        .ifPresentOrElse(one -> response.addFailed(one.setId(id)), () -> response.addSuccessful(id));
            }
            return response.build();
        });
    }

    @Override
    public void changeMessageVisibility(
            ChangeMessageVisibilityRequest request, StreamObserver<ChangeMessageVisibilityResponse> out) {
        answers.answer(
                "ChangeMessageVisibility",
                request.getRequestId(),
                request.getQueueUrl(),
                out,
                queue -> messages.changeVisibility(queue, request));
    }

    @Override
    public void changeMessageVisibilityBatch(
            ChangeMessageVisibilityBatchRequest request, StreamObserver<ChangeMessageVisibilityBatchResponse> out) {
        answers.answer(
                "ChangeMessageVisibilityBatch",
                request.getRequestId(),
                request.getQueueUrl(),
                out,
                queue -> messages.changeVisibilityBatch(queue, request));
    }

    @Override
    public StreamObserver<ConsumeRequest> consume(StreamObserver<ConsumeResponse> out) {
        node.note("Consume", "");
        return new FakeConsume(node, cluster, out);
    }

    /** Shows no messages: a benchmark browses only to learn who leads its queue. */
    @Override
    public void browseMessages(BrowseMessagesRequest request, StreamObserver<BrowseMessagesResponse> out) {
        answers.answer(
                "BrowseMessages", "", request.getQueueUrl(), out, queue -> BrowseMessagesResponse.getDefaultInstance());
    }
}
