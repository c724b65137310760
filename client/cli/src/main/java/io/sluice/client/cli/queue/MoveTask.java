package io.sluice.client.cli.queue;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.sluice.api.v1.CancelMessageMoveTaskRequest;
import io.sluice.api.v1.ListMessageMoveTasksRequest;
import io.sluice.api.v1.ListMessageMoveTasksResultEntry;
import io.sluice.api.v1.QueueServiceGrpc;
import io.sluice.client.ServiceClient;
import io.sluice.client.SluiceException;
import java.io.IOException;
import java.time.Duration;
import java.util.Base64;
import java.util.List;

/** A task that moves or deletes selected messages. Its handle is JSON in base64, and names its queue. */
record MoveTask(ServiceClient services, String handle) {
    static final Duration POLL = Duration.ofMillis(200);

    private static final int TASKS_KEPT = 10;

    /** The newest tasks of a queue, newest first. */
    static List<ListMessageMoveTasksResultEntry> list(ServiceClient services, String sourceArn, int max) {
        ListMessageMoveTasksRequest request = ListMessageMoveTasksRequest.newBuilder()
                .setSourceArn(sourceArn)
                .setMaxResults(max)
                .build();
        return services.call(QueueServiceGrpc.getListMessageMoveTasksMethod(), request)
                .getResultsList();
    }

    static boolean isUnderWay(ListMessageMoveTasksResultEntry entry) {
        return List.of("RUNNING", "CANCELLING").contains(entry.getStatus());
    }

    ListMessageMoveTasksResultEntry read() {
        String source = sourceArn();
        return list(services, source, TASKS_KEPT).stream()
                .filter(listed -> listed.getRedriveHandle().equals(handle))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(source + " no longer lists the move " + handle));
    }

    ListMessageMoveTasksResultEntry awaitEnd() throws InterruptedException {
        ListMessageMoveTasksResultEntry entry = read();
        while (isUnderWay(entry)) {
            Thread.sleep(POLL);
            entry = read();
        }
        return entry;
    }

    /** Does nothing if the task has ended. */
    void cancel() {
        try {
            services.call(
                    QueueServiceGrpc.getCancelMessageMoveTaskMethod(),
                    CancelMessageMoveTaskRequest.newBuilder()
                            .setTaskHandle(handle)
                            .build());
        } catch (SluiceException.Rejected e) {
            if (isUnderWay(read())) {
                throw e;
            }
        }
    }

    private String sourceArn() {
        try {
            return new ObjectMapper()
                    .readTree(Base64.getDecoder().decode(handle))
                    .path("sourceArn")
                    .asText();
        } catch (IOException e) {
            throw new IllegalArgumentException("this is not the handle of a move: " + handle, e);
        }
    }
}
