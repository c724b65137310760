package io.sluice.client.fake;

import io.sluice.api.v1.CreateQueueRequest;
import io.sluice.api.v1.CreateQueueResponse;
import io.sluice.api.v1.DeleteQueueRequest;
import io.sluice.api.v1.DeleteQueueResponse;
import io.sluice.api.v1.GetQueueUrlRequest;
import io.sluice.api.v1.GetQueueUrlResponse;
import io.sluice.api.v1.ListQueuesRequest;
import io.sluice.api.v1.ListQueuesResponse;
import java.util.List;

/** Which queues the fake has. */
final class FakeDirectory {
    private static final String URL = "http://127.0.0.1:4566/000000000000/";

    private final FakeCluster cluster;

    FakeDirectory(FakeCluster cluster) {
        this.cluster = cluster;
    }

    CreateQueueResponse create(CreateQueueRequest request) {
        cluster.create(request.getQueueName(), request.getAttributesMap());
        return CreateQueueResponse.newBuilder()
                .setQueueUrl(URL + request.getQueueName())
                .build();
    }

    DeleteQueueResponse delete(DeleteQueueRequest request) {
        String url = request.getQueueUrl();
        if (!cluster.drop(url.substring(url.lastIndexOf('/') + 1))) {
            throw Refusals.noQueue();
        }
        return DeleteQueueResponse.getDefaultInstance();
    }

    GetQueueUrlResponse url(GetQueueUrlRequest request) {
        return GetQueueUrlResponse.newBuilder()
                .setQueueUrl(URL + request.getQueueName())
                .build();
    }

    ListQueuesResponse list(ListQueuesRequest request) {
        List<String> urls = cluster.names(request.getQueueNamePrefix()).stream()
                .map(name -> URL + name)
                .toList();
        int from = request.getNextToken().isEmpty() ? 0 : Integer.parseInt(request.getNextToken());
        int to = Math.min(urls.size(), from + (request.hasMaxResults() ? request.getMaxResults() : 1000));
        return ListQueuesResponse.newBuilder()
                .addAllQueueUrls(urls.subList(from, to))
                .setNextToken(to < urls.size() ? Integer.toString(to) : "")
                .build();
    }
}
