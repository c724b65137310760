package io.sluice.node.worker.link;

import com.google.common.util.concurrent.MoreExecutors;
import io.sluice.api.v1.Message;
import io.sluice.node.api.resource.LocatedResource;
import io.sluice.node.api.stream.LinkRules;
import io.sluice.node.api.stream.StreamErrors;
import io.sluice.node.cluster.memory.OutboundBudget;
import io.sluice.node.edge.queue.QueueEndpoint;
import io.sluice.node.edge.resource.ServiceParts;
import io.sluice.node.model.stream.PipeLink;
import io.sluice.node.worker.outbound.HttpCalls;
import io.sluice.node.worker.pipe.PipeContext;
import io.sluice.node.worker.pipe.Sink;
import io.sluice.node.worker.pipe.Source;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** The remotes of this node, and the sources and sinks of the links that use them. Thread-safe. */
public record Remotes(
        Map<String, Remote> named,
        String clusterAccount,
        QueueEndpoint queues,
        OutboundBudget outbound,
        ServiceParts parts,
        Executor threads)
        implements LinkRules {
    public static final int BATCH_MAX = SqsJson.BATCH_MAX;

    private static final long PROBE_MILLIS = 3_000;
    private static final Set<String> LASTING_ERRORS = Set.of(LinkFailure.MISCONFIGURED, "QueueDoesNotExist");

    @Override
    public void requireRemote(String account, String remote) {
        StreamErrors.require(find(account, remote).isPresent(), missing(account, remote));
    }

    @Override
    public CompletableFuture<?> probe(PipeLink link, LocatedResource local) {
        CompletableFuture<Void> verdict = new CompletableFuture<>();
        Executor serial = MoreExecutors.newSequentialExecutor(threads);
        RemoteQueue queue = open(link, local, serial, () -> 0);
        var unusedTimer = parts.timer().schedule(() -> verdict.complete(null), PROBE_MILLIS, TimeUnit.MILLISECONDS);
        var unused = queue.find().whenComplete((found, thrown) -> {
            if (thrown != null && LASTING_ERRORS.contains(LinkFailure.of(thrown).code())) {
                verdict.completeExceptionally(
                        StreamErrors.invalid(LinkFailure.of(thrown).text()));
            }
            verdict.complete(null);
        });
        return verdict;
    }

    public Source<Message> newSource(PipeContext context, PipeLink link) {
        return new RemoteSource(context, open(context, link));
    }

    public Sink<Message> newSink(PipeContext context, PipeLink link) {
        return link.pulls()
                ? new LinkSink(context, link.address(), new LocalTarget(context, queues.sends(), link))
                : new LinkSink(context, context.pipe().sourceName(), open(context, link));
    }

    private RemoteQueue open(PipeContext context, PipeLink link) {
        return open(link, context.source(), context.serial(), context.clockNanos());
    }

    /** A link whose remote is gone from this node's settings fails each call, and so says why it is stuck. */
    private RemoteQueue open(PipeLink link, LocatedResource local, Executor serial, LongSupplier clockNanos) {
        String account = local.name().account();
        Optional<Remote> remote = find(account, link.remote());
        return new RemoteQueue(new RemoteQueue.Parts(
                link,
                () -> remote.orElseThrow(() -> new LinkFailure("", missing(account, link.remote()))),
                new HttpCalls(
                        (url, headers, body, timeout, memory) ->
                                remote.orElseThrow().http().call(url, headers, body, timeout, memory),
                        outbound.newShare(),
                        parts.memory(),
                        account),
                () -> queues.routing().messageIds().ofQueue(local.id()),
                serial,
                clockNanos));
    }

    private Optional<Remote> find(String account, String name) {
        return Optional.ofNullable(named.get(name))
                .filter(remote -> remote.accounts().isEmpty()
                        ? account.equals(clusterAccount)
                        : remote.accounts().contains(account));
    }

    /** It does not tell whether another account has such a remote. */
    private static String missing(String account, String remote) {
        return "The account " + account + " has no remote " + remote
                + ". The operator lists them in the setting remotes.";
    }
}
