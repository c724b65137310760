package io.sluice.client;

import io.sluice.api.v1.AcceptTierRequest;
import io.sluice.api.v1.CheckTierRequest;
import io.sluice.api.v1.DeleteTierHoldRequest;
import io.sluice.api.v1.DescribeTierRequest;
import io.sluice.api.v1.DetachTierRequest;
import io.sluice.api.v1.ListTierHoldsRequest;
import io.sluice.api.v1.TierHold;
import io.sluice.api.v1.TierProgress;
import io.sluice.api.v1.TierServiceGrpc;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/** Looks after the store of tiered records. Thread-safe. */
public final class TierClient {
    private static final Duration WORK = Duration.ofSeconds(40);

    private final PromptCalls calls;

    /**
     * The tier of the node that was called.
     *
     * @param location empty if there is none
     * @param problems what an operator must mend, on any running node
     * @param notices which clusters depend on each other
     */
    public record Info(
            String location, String s3Endpoint, String clusterId, List<String> problems, List<String> notices) {}

    /** What was read in a few seconds, with a problem for each object that is missing or damaged. */
    public record Step(long objects, long bytes, List<String> problems) {}

    TierClient(PromptCalls calls) {
        this.calls = calls;
    }

    public Info describe() {
        var tier = calls.work(
                TierServiceGrpc.getDescribeTierMethod(), DescribeTierRequest.getDefaultInstance(), Duration.ZERO);
        return new Info(
                tier.getLocation(),
                tier.getS3Endpoint(),
                tier.getClusterId(),
                List.copyOf(tier.getProblemsList()),
                List.copyOf(tier.getNoticesList()));
    }

    /** Has a node read all objects. */
    public void check(Consumer<Step> steps) {
        run(
                steps,
                token -> calls.work(
                                TierServiceGrpc.getCheckTierMethod(),
                                CheckTierRequest.newBuilder()
                                        .setNextToken(token)
                                        .build(),
                                WORK)
                        .getProgress());
    }

    /** Has a node copy the objects that this cluster shares with those that it was restored from. */
    public void detach(Consumer<Step> steps) {
        run(
                steps,
                token -> calls.work(
                                TierServiceGrpc.getDetachTierMethod(),
                                DetachTierRequest.newBuilder()
                                        .setNextToken(token)
                                        .build(),
                                WORK)
                        .getProgress());
    }

    /** Makes the called node's store the cluster's, even if it lacks objects. Also cancels a move. */
    public void accept() {
        calls.work(TierServiceGrpc.getAcceptTierMethod(), AcceptTierRequest.getDefaultInstance(), WORK);
    }

    /** The backups that keep this cluster from deleting objects. */
    public List<TierHold> holds() {
        return calls.work(TierServiceGrpc.getListTierHoldsMethod(), ListTierHoldsRequest.getDefaultInstance(), WORK)
                .getHoldsList();
    }

    /** Ends a hold. Its backups lose the objects that no cluster needs any more. */
    public void release(String hold) {
        calls.work(
                TierServiceGrpc.getDeleteTierHoldMethod(),
                DeleteTierHoldRequest.newBuilder().setName(hold).build(),
                WORK);
    }

    private static void run(Consumer<Step> steps, Function<String, TierProgress> call) {
        String token = "";
        do {
            TierProgress progress = call.apply(token);
            steps.accept(new Step(progress.getObjects(), progress.getBytes(), List.copyOf(progress.getProblemsList())));
            token = progress.getNextToken();
        } while (!token.isEmpty());
    }
}
