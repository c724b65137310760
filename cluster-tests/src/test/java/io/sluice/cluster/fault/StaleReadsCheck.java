package io.sluice.cluster.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grpc.StatusRuntimeException;
import io.sluice.api.v1.GetQueueAttributesRequest;
import io.sluice.api.v1.GetQueueAttributesResponse;
import io.sluice.api.v1.QueueServiceGrpc;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.Endpoint;
import io.sluice.cluster.harness.Requests;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** A leader that wakes from a pause answers nothing from the state that it had before. */
final class StaleReadsCheck {

    private static final int READS = 200;
    private static final String VISIBLE = "ApproximateNumberOfMessages";

    private StaleReadsCheck() {}

    static void run(Outage outage) throws Exception {
        Cluster cluster = outage.cluster();
        String url = cluster.createQueue("pause-reads", Map.of());

        Endpoint sleeper = cluster.endpoint(outage.victim());
        Endpoint other = cluster.endpoint(outage.survivor());
        assertThat(Requests.counters(sleeper, url)).containsExactly(0L, 0L, 0L);

        List<Future<GetQueueAttributesResponse>> reads = new ArrayList<>();
        outage.begin();
        await().atMost(Cluster.HEALTHY_WITHIN)
                .ignoreExceptionsInstanceOf(StatusRuntimeException.class)
                .until(() -> !Requests.send(other, url, "body").isEmpty());
        for (int i = 0; i < READS; i++) { // they are there when it wakes
            reads.add(read(sleeper, url));
        }
        outage.end();

        Set<String> answers = new TreeSet<>();
        for (Future<GetQueueAttributesResponse> read : reads) {
            try {
                answers.add(read.get().getAttributesOrThrow(VISIBLE));
            } catch (ExecutionException e) {
                assertThat(e).hasCauseInstanceOf(StatusRuntimeException.class);
            }
        }
        assertThat(answers).isNotEmpty().doesNotContain("0");
    }

    private static Future<GetQueueAttributesResponse> read(Endpoint endpoint, String url) {
        return QueueServiceGrpc.newFutureStub(endpoint.channel())
                .withDeadlineAfter(Cluster.HEALTHY_WITHIN.toSeconds(), TimeUnit.SECONDS)
                .getQueueAttributes(GetQueueAttributesRequest.newBuilder()
                        .setQueueUrl(url)
                        .addAttributeNames(VISIBLE)
                        .build());
    }
}
