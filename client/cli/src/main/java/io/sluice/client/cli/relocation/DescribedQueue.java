package io.sluice.client.cli.relocation;

import io.sluice.api.v1.GetQueueAttributesRequest;
import io.sluice.api.v1.QueuePlacement;
import io.sluice.api.v1.QueueServiceGrpc;
import io.sluice.client.SluiceClient;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * All attributes of a queue, and its tablet. Reading them needs only {@code sqs:GetQueueAttributes}.
 *
 * @param placement empty if the catalog did not answer, or the node runs 0.4.0
 */
public record DescribedQueue(Map<String, String> attributes, Optional<QueuePlacement> placement) {
    public static DescribedQueue read(SluiceClient client, String nameOrUrl) {
        var request = GetQueueAttributesRequest.newBuilder()
                .setQueueUrl(nameOrUrl)
                .addAttributeNames("All")
                .setWithPlacement(true);
        var response = client.services().call(QueueServiceGrpc.getGetQueueAttributesMethod(), request.build());
        return new DescribedQueue(
                new TreeMap<>(response.getAttributesMap()),
                response.hasPlacement() ? Optional.of(response.getPlacement()) : Optional.empty());
    }
}
