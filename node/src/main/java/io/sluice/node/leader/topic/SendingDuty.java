package io.sluice.node.leader.topic;

import com.google.common.collect.Lists;
import com.google.common.util.concurrent.MoreExecutors;
import io.sluice.node.cluster.memory.MemoryBudget.Reservation;
import io.sluice.node.cluster.memory.OutboundBudget;
import io.sluice.node.command.Reply;
import io.sluice.node.command.TopicCommand;
import io.sluice.node.command.TopicQuery;
import io.sluice.node.command.TopicReply;
import io.sluice.node.leader.Duty;
import io.sluice.node.machine.Effect;
import io.sluice.node.model.JournalBatch;
import io.sluice.node.model.Limits;
import io.sluice.node.model.RequestId;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.topic.AttemptReport;
import io.sluice.node.model.topic.DeliveryKind;
import io.sluice.node.model.topic.OutboundDelivery;
import io.sluice.node.model.topic.SubscriptionVersion;
import io.sluice.node.model.topic.TopicSettings;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the waiting deliveries of a tablet to their outside endpoints, and logs the attempts of each tick together.
 * What is not logged when the leader changes is sent again. All state belongs to one sequential executor.
 */
public final class SendingDuty implements Duty {
    private static final Logger LOG = LoggerFactory.getLogger(SendingDuty.class);
    private static final long TICK_MILLIS = 100;
    private static final long IDLE_MILLIS = 30_000;
    private static final long RETRY_MILLIS = 1_000;
    private static final long REPORT_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** An endpoint is slow while its last attempt took this long, whatever the outcome. */
    private static final int SLOW_MILLIS = 2_000;

    /** The requests to outside endpoints have a share of the memory budget like an account. */
    private static final String ACCOUNT = "endpoints";

    /** A message as it is stored, and as the body of a request. */
    private static final long COPIES = 2;

    /** Reports in one command; an answer has up to 17 KiB when it is encrypted. */
    private static final int REPORTS_MAX = 48;

    private final CompletableFuture<TopicDelivery.Parts> parts;
    private final LongSupplier logMillis;
    private final Executor serial;
    private final OutboundBudget budget;

    private final Map<Effect.Outbound, Endpoint> endpoints = new LinkedHashMap<>();

    /** Endpoints that may have something to send. They keep their places while the budget is used up. */
    private final Set<Endpoint> turns = new LinkedHashSet<>();

    private boolean servingQueued;

    private final Map<ResourceId, List<AttemptReport>> reports = new TreeMap<>();
    private volatile boolean hadEndpoints;
    private volatile boolean ended;

    private static final class Endpoint {
        final Effect.Outbound id;
        final OutboundBudget.Share share;
        final EndpointWindow window = new EndpointWindow();

        @Nullable
        Compiled compiled;

        long dueMillis;
        boolean slow;

        Endpoint(Effect.Outbound id, OutboundBudget.Share share) {
            this.id = id;
            this.share = share;
        }
    }

    private record Compiled(TopicSettings topic, SubscriptionVersion subscription, Sender sender) {}

    public SendingDuty(
            CompletableFuture<TopicDelivery.Parts> parts,
            LongSupplier logMillis,
            OutboundBudget budget,
            Executor executor) {
        this.budget = budget;
        this.parts = parts;
        this.logMillis = logMillis;
        this.serial = MoreExecutors.newSequentialExecutor(executor);
    }

    @Override
    public void notice(Effect effect) {
        if (effect instanceof Effect.Outbound id) {
            hadEndpoints = true;
            later(() -> {
                Endpoint endpoint = endpoints.computeIfAbsent(id, any -> new Endpoint(id, budget.newShare()));
                endpoint.dueMillis = 0;
                serveInTurn(endpoint);
            });
        }
    }

    @Override
    public boolean isIdle() {
        return !hadEndpoints;
    }

    @Override
    public long tickMillis() {
        return TICK_MILLIS;
    }

    @Override
    public void tick() {
        later(() -> {
            reports.forEach((topic, all) -> Lists.partition(all, REPORTS_MAX).forEach(some -> log(topic, some)));
            reports.clear();
            long idleMillis = logMillis.getAsLong() - IDLE_MILLIS;
            endpoints
                    .values()
                    .removeIf(endpoint ->
                            endpoint.dueMillis == Long.MAX_VALUE && endpoint.window.isIdleSince(idleMillis));
            endpoints.values().forEach(this::serveInTurn);
        });
    }

    @Override
    public void end() {
        ended = true;
    }

    /** Serves after the events that are already queued, so that under load one read refills much of a window. */
    private void serveInTurn(Endpoint endpoint) {
        turns.add(endpoint);
        if (!servingQueued) {
            servingQueued = true;
            later(this::serveTurns);
        }
    }

    private void serveTurns() {
        servingQueued = false;
        for (Iterator<Endpoint> waiting = turns.iterator(); waiting.hasNext(); ) {
            Endpoint endpoint = waiting.next();
            if (endpoint.dueMillis == Long.MAX_VALUE
                    || endpoint.compiled == null
                    || endpoint.share.room(endpoint.slow) > 0) {
                waiting.remove();
                serve(endpoint);
            }
        }
    }

    private void serve(Endpoint endpoint) {
        long nowMillis = logMillis.getAsLong();
        Compiled known = endpoint.compiled;
        if (!parts.isDone() || endpoint.dueMillis > nowMillis) {
            return;
        }
        // The first read only learns the protocol and the rate.
        int room = known == null ? 0 : room(endpoint, known, nowMillis);
        // A paused endpoint is read too: a change of its topic or the end of its subscription may end the pause.
        if (known != null && room <= 0 && !known.sender().isPaused()) {
            return;
        }
        Reply read = parts.join()
                .replica()
                .apply(new TopicQuery.DueDeliveries(
                        endpoint.id.resource(),
                        endpoint.id.subscription(),
                        endpoint.window.unrecorded(),
                        Math.max(0, room)));
        if (!(read instanceof TopicReply.DueDeliveries due)) {
            endpoint.dueMillis = Long.MAX_VALUE;
            return;
        }
        if (known == null
                || !known.topic().equals(due.topic())
                || !known.subscription().equals(due.subscription())) {
            endpoint.compiled = new Compiled(
                    due.topic(),
                    due.subscription(),
                    parts.join()
                            .fanouts()
                            .sender(parts.join().tablet(), endpoint.id.resource(), due.topic(), due.subscription()));
            later(() -> serveInTurn(endpoint));
            return;
        }
        if (room <= 0) {
            return;
        }
        endpoint.dueMillis = due.nextMillis();
        for (int i = 0; i < due.deliveries().size(); i++) {
            Optional<OutboundBudget.Request> request =
                    endpoint.share.tryBegin(due.deliveries().get(i).bytes(), endpoint.slow);
            if (request.isEmpty()) {
                endpoint.dueMillis = 0;
                return;
            }
            send(endpoint, known, due.deliveries().get(i), due.messages().get(i), request.get());
        }
    }

    private int room(Endpoint endpoint, Compiled compiled, long nowMillis) {
        if (compiled.sender().isPaused()) {
            return 0;
        }
        int room = Math.min(
                endpoint.window.room(compiled.sender().rate(), nowMillis, TICK_MILLIS),
                endpoint.share.room(endpoint.slow));
        return room > 0 && parts.join().memory().open(ACCOUNT).hasRoomFor(COPIES * Limits.JOURNAL_READ_BYTES_MAX)
                ? room
                : 0;
    }

    private void send(
            Endpoint endpoint,
            Compiled compiled,
            OutboundDelivery delivery,
            JournalBatch message,
            OutboundBudget.Request request) {
        Reservation memory = parts.join().memory().open(ACCOUNT);
        memory.countAnyway(COPIES * delivery.bytes());
        Runnable written = () -> {
            memory.close();
            request.written();
        };
        endpoint.window.began(delivery, compiled.sender().rate());
        var unused = CompletableFuture.allOf()
                .thenCompose(now -> compiled.sender().send(delivery, message, logMillis.getAsLong(), written))
                .whenComplete((sent, thrown) -> {
                    memory.close();
                    request.ended();
                })
                .whenComplete((sent, thrown) -> later(() -> {
                    endpoint.window.ended(
                            delivery, thrown == null && sent.attempt().outcome().isSuccess());
                    if (thrown != null) {
                        LOG.info(
                                "cannot complete a delivery, will retry topic={}: {}",
                                compiled.topic().name(),
                                thrown.toString());
                        endpoint.window.recorded(delivery.number());
                        endpoint.dueMillis = logMillis.getAsLong() + RETRY_MILLIS;
                        return;
                    }
                    endpoint.slow = sent.attempt().durationMillis() >= SLOW_MILLIS;
                    if (delivery.kind() == DeliveryKind.NOTIFICATION) {
                        parts.join().meters().count(sent);
                    }
                    pending(endpoint.id.resource())
                            .add(new AttemptReport(
                                    endpoint.id.subscription(),
                                    delivery.number(),
                                    delivery.dueMillis(),
                                    logMillis.getAsLong() + sent.pauseMillis(),
                                    sent.attempt()));
                    serveInTurn(endpoint);
                }));
    }

    private void log(ResourceId topic, List<AttemptReport> some) {
        var unused = parts.join()
                .router()
                .execute(
                        parts.join().tablet(),
                        RequestId.NONE,
                        new TopicCommand.ReportAttempts(topic, some),
                        System.nanoTime() + REPORT_NANOS,
                        OptionalLong.empty())
                .whenComplete((done, thrown) -> later(() -> {
                    if (thrown != null) {
                        pending(topic).addAll(some);
                        return;
                    }
                    for (AttemptReport report : some) {
                        Endpoint endpoint = Objects.requireNonNull(
                                endpoints.get(new Effect.Outbound(topic, report.subscription())));
                        endpoint.window.recorded(report.number());
                        // The delivery may wait again, and was skipped until now.
                        endpoint.dueMillis = 0;
                    }
                }));
    }

    private List<AttemptReport> pending(ResourceId topic) {
        return reports.computeIfAbsent(topic, any -> new ArrayList<>());
    }

    private void later(Runnable task) {
        if (!ended) {
            serial.execute(() -> {
                if (!ended) {
                    task.run();
                }
            });
        }
    }
}
