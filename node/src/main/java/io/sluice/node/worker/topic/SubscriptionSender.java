package io.sluice.node.worker.topic;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.node.api.call.UnreadableData;
import io.sluice.node.api.message.JsonObjects;
import io.sluice.node.api.message.MessageIds;
import io.sluice.node.api.topic.DeliveryPolicies;
import io.sluice.node.api.topic.PhoneNumbers;
import io.sluice.node.api.topic.PlatformArn;
import io.sluice.node.api.topic.RetryPolicy;
import io.sluice.node.api.topic.StoredAnswers;
import io.sluice.node.api.topic.TopicArns;
import io.sluice.node.cluster.memory.MemoryBudget;
import io.sluice.node.cluster.routing.Router;
import io.sluice.node.command.CatalogQuery;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.command.Command;
import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.QueueReply;
import io.sluice.node.edge.creator.Permit;
import io.sluice.node.leader.topic.Sender;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.JournalBatch;
import io.sluice.node.model.RequestId;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.queue.Outgoing;
import io.sluice.node.model.topic.AttemptOutcome;
import io.sluice.node.model.topic.DeliveryAttempt;
import io.sluice.node.model.topic.DeliveryKind;
import io.sluice.node.model.topic.OutboundDelivery;
import io.sluice.node.model.topic.Subscriber;
import io.sluice.node.model.topic.SubscriptionVersion;
import io.sluice.node.worker.outbound.Answer;
import io.sluice.node.worker.outbound.Mailer;
import java.lang.ref.SoftReference;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Makes the attempts of one subscription by its protocol, and decides what follows from each answer. */
final class SubscriptionSender implements Sender {
    private static final long CALL_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final int ANSWER_CHARS_MAX = 1024;
    private static final int CAPTURED_CHARS_MAX = 4096;

    /** An endpoint that hangs gets few attempts, so its backlog would grow for ever without these two bounds. */
    private static final Duration OVERDUE_MAX = Duration.ofDays(3);

    private static final Duration FAILING_MAX = Duration.ofDays(1);

    private final SendingTopic topic;
    private final TabletId tablet;
    private final SubscriptionVersion subscription;
    private final RetryPolicy retries;
    private final int rate;
    private final BiFunction<OutboundMessage, Runnable, CompletableFuture<Answer>> protocol;
    private final Permit permit;
    private volatile long pausedUntilMillis;

    /** The log time since which every attempt of this sender has failed in a way that is retried. */
    private final AtomicLong failingSinceMillis = new AtomicLong(Long.MAX_VALUE);

    SubscriptionSender(SendingTopic topic, TabletId tablet, SubscriptionVersion subscription) {
        this.topic = topic;
        this.tablet = tablet;
        this.subscription = subscription;
        Subscriber subscriber = subscription.subscriber();
        this.permit = new Permit(
                () -> topic.parts().refusal(subscriber, topic.settings(), topic.id(), tablet), System::nanoTime);
        JsonNode policy = subscriber.isHttp()
                ? DeliveryPolicies.effective(topic.settings(), subscription)
                : JsonObjects.parseValue(subscription.attribute(DeliveryPolicies.ATTRIBUTE));
        this.retries = policy.hasNonNull(DeliveryPolicies.RETRY)
                ? RetryPolicy.parse(policy.get(DeliveryPolicies.RETRY), DeliveryPolicies.RETRY)
                : RetryPolicy.PROVIDERS;
        this.rate = policy.path(DeliveryPolicies.THROTTLE)
                .path(DeliveryPolicies.RATE)
                .asInt(Integer.MAX_VALUE);
        this.protocol = switch (subscriber.protocol()) {
            case "http", "https" ->
                new Webhook(
                        topic,
                        subscription,
                        policy.path(DeliveryPolicies.REQUEST)
                                .path(DeliveryPolicies.CONTENT_TYPE)
                                .asText())::send;
            case PhoneNumbers.PROTOCOL -> holding(new MobileSender(topic, subscriber)::text);
            case PlatformArn.PROTOCOL -> holding(new MobileSender(topic, subscriber)::push);
            default -> holding(this::mail);
        };
    }

    /** For protocols that keep the message until the answer comes. */
    private static BiFunction<OutboundMessage, Runnable, CompletableFuture<Answer>> holding(
            Function<OutboundMessage, CompletableFuture<Answer>> send) {
        return (message, written) -> send.apply(message);
    }

    @Override
    public int rate() {
        return rate;
    }

    @Override
    public boolean isPaused() {
        return topic.parts().clockMillis().getAsLong() < pausedUntilMillis
                || topic.parts()
                        .router()
                        .origin()
                        .map(CatalogReply.Origin::paused)
                        .orElse(true)
                || !permit.isGranted();
    }

    @Override
    public CompletableFuture<Sender.Sent> send(
            OutboundDelivery delivery, JournalBatch stored, long nowMillis, Runnable written) {
        long beganMillis = topic.parts().clockMillis().getAsLong();
        OutboundMessage message;
        try {
            message = OutboundMessage.of(topic, tablet, subscription, delivery.kind(), stored);
        } catch (UnreadableData e) {
            String id = topic.messageIds().ofDelivery(topic.id(), subscription.id(), stored.first());
            topic.parts()
                    .cipher()
                    .failures()
                    .add(topic.id(), topic.settings().name(), "Delivery " + id + ": " + e.reason());
            return conclude(
                    delivery,
                    stored,
                    id,
                    CompletableFuture.completedFuture(Answer.refused(e.reason())),
                    nowMillis,
                    beganMillis);
        }
        CompletableFuture<Answer> answered = isHopeless(delivery, nowMillis)
                ? CompletableFuture.completedFuture(Answer.refused("it has waited for " + OVERDUE_MAX.toDays()
                        + " days, and every attempt of the last " + FAILING_MAX.toHours() + " hours has failed"))
                : protocol.apply(message, written).thenApply(answer -> noted(answer, nowMillis));
        return conclude(delivery, stored, message.id(), answered, nowMillis, beganMillis);
    }

    private boolean isHopeless(OutboundDelivery delivery, long nowMillis) {
        return delivery.dueMillis() < topic.parts().router().downtimes().before(nowMillis, OVERDUE_MAX.toMillis())
                && failingSinceMillis.get() < nowMillis - FAILING_MAX.toMillis();
    }

    private Answer noted(Answer answer, long nowMillis) {
        failingSinceMillis.updateAndGet(
                since -> answer.verdict() == Answer.Verdict.TEMPORARY ? Math.min(since, nowMillis) : Long.MAX_VALUE);
        return answer;
    }

    private CompletableFuture<Sender.Sent> conclude(
            OutboundDelivery delivery,
            JournalBatch stored,
            String id,
            CompletableFuture<Answer> answered,
            long nowMillis,
            long beganMillis) {
        int attempt = delivery.attempts() + 1;
        // An endpoint that hangs must not hold the message. If the heap runs short, a last attempt is repeated.

        SoftReference<Bytes> payload = new SoftReference<>(stored.records());
        if (TopicArns.deadLetterQueue(subscription).isEmpty()) {
            payload.clear();
        }
        return answered.thenCompose(answer -> {
            boolean pauses = subscription.subscriber().isHttp() && answer.status() == 429 && answer.pauseMillis() > 0;
            if (pauses) {
                pausedUntilMillis = topic.parts().clockMillis().getAsLong() + answer.pauseMillis();
            }
            AttemptOutcome outcome = switch (answer.verdict()) {
                case DELIVERED -> AttemptOutcome.DELIVERED;
                case CAPTURED -> AttemptOutcome.CAPTURED;
                case TEMPORARY ->
                    pauses || attempt <= retries.retries() ? AttemptOutcome.RETRYING : AttemptOutcome.FAILED;
                case REFUSED, GONE -> AttemptOutcome.FAILED;
            };
            DeliveryAttempt made = new DeliveryAttempt(
                    id,
                    attempt,
                    nowMillis,
                    (int) Math.max(0, topic.parts().clockMillis().getAsLong() - beganMillis),
                    outcome,
                    answer.status(),
                    stored(answer, delivery.kind()));
            Optional<ResourceName> queue =
                    outcome == AttemptOutcome.FAILED && delivery.kind() == DeliveryKind.NOTIFICATION
                            ? TopicArns.deadLetterQueue(subscription)
                            : Optional.empty();
            return queue.map(name -> deadLetter(name, delivery, payload.get()))
                    .orElse(CompletableFuture.completedFuture(false))
                    .thenApply(deadLettered -> new Sender.Sent(
                            made, Math.max(answer.pauseMillis(), retries.pauseMillis(attempt)), deadLettered));
        });
    }

    /**
     * An unconfirmed endpoint's answer is not shown: it may echo the token, or be a page that the subscriber cannot
     * reach.
     */
    private static String shown(Answer answer, DeliveryKind kind) {
        if (kind != DeliveryKind.NOTIFICATION && answer.status() != 0) {
            return "";
        }
        int end = Math.min(
                answer.text().length(),
                answer.verdict() == Answer.Verdict.CAPTURED ? CAPTURED_CHARS_MAX : ANSWER_CHARS_MAX);
        StringBuilder text = new StringBuilder();
        answer.text()
                .substring(0, end)
                .codePoints()
                .filter(c -> c == '\n'
                        || c == '\t'
                        || !(Character.isISOControl(c) || Character.getType(c) == Character.SURROGATE))
                .forEach(text::appendCodePoint);
        return text.toString();
    }

    /** This node's own reasons of failures stay in the clear. */
    private String stored(Answer answer, DeliveryKind kind) {
        boolean mayQuote = answer.status() != 0 || answer.verdict() == Answer.Verdict.CAPTURED;
        return mayQuote
                ? StoredAnswers.encrypt(shown(answer, kind), topic.parts().cipher())
                : shown(answer, kind);
    }

    private CompletableFuture<Answer> mail(OutboundMessage message) {
        Subscriber subscriber = subscription.subscriber();
        return topic.parts()
                .providers()
                .send(new Mailer.Mail(
                        subscriber.endpoint(),
                        topic.settings().attributes().getOrDefault("DisplayName", "Notifications"),
                        message.subject(),
                        subscriber.protocol().equals("email")
                                ? message.text().get()
                                : message.body().get().toStringUtf8(),
                        message.id() + "." + subscription.id(),
                        message.payload().getNotification().getUnsubscribeUrl()));
    }

    /** A repeat of the last attempt uses the same request id, so within two minutes it adds no second copy. */
    private CompletableFuture<Boolean> deadLetter(
            ResourceName queue, OutboundDelivery delivery, @Nullable Bytes payload) {
        if (payload == null) {
            throw MemoryBudget.exhausted();
        }
        Router router = topic.parts().router();
        long deadlineNanos = System.nanoTime() + CALL_NANOS;
        UUID id = UUID.fromString(MessageIds.UNMASKED.ofDelivery(topic.id(), subscription.id(), delivery.number()));
        RequestId request =
                new RequestId(id.getMostSignificantBits(), id.getLeastSignificantBits() + delivery.dueMillis());
        return router.query(TabletId.CATALOG, new CatalogQuery.Locate(queue), deadlineNanos)
                .thenCompose(found -> {
                    if (!(found instanceof CatalogReply.Placed placed)) {
                        return CompletableFuture.completedFuture(false);
                    }
                    Command send = new QueueCommand.Send(
                            placed.resource(),
                            List.of(new Outgoing(payload, 0, OptionalLong.empty(), "", "", false)),
                            false,
                            true);
                    return topic.isAllowed(subscription, queue, placed)
                            .thenCompose(allowed -> allowed
                                    ? router.execute(
                                                    placed.tablet(), request, send, deadlineNanos, OptionalLong.empty())
                                            .thenApply(QueueReply.Sent.class::isInstance)
                                    : CompletableFuture.completedFuture(false));
                });
    }
}
