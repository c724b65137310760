package io.sluice.client;

import io.sluice.api.v1.BackupServiceGrpc;
import io.sluice.api.v1.DescribeRestoreRequest;
import io.sluice.api.v1.DescribeRestoreResponse;
import io.sluice.api.v1.ResumeAfterRestoreRequest;
import java.time.Duration;

/** Shows and ends the pause with which a restored cluster begins. Thread-safe. */
public final class RestoreClient {
    private static final Duration WORK = Duration.ofSeconds(40);

    private final PromptCalls calls;

    RestoreClient(PromptCalls calls) {
        this.calls = calls;
    }

    /** What has waited since a restore. */
    public DescribeRestoreResponse describe() {
        return calls.work(
                BackupServiceGrpc.getDescribeRestoreMethod(),
                DescribeRestoreRequest.getDefaultInstance(),
                Duration.ZERO);
    }

    /** Lets all of that call the outside world. Do this only once the original has stopped. */
    public void resume() {
        calls.work(
                BackupServiceGrpc.getResumeAfterRestoreMethod(), ResumeAfterRestoreRequest.getDefaultInstance(), WORK);
    }
}
