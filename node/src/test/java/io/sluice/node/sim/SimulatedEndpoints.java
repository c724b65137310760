package io.sluice.node.sim;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.reflect.Reflection;
import io.sluice.node.api.encryption.PayloadCipher;
import io.sluice.node.api.message.JsonObjects;
import io.sluice.node.api.secret.SecretSeal;
import io.sluice.node.api.topic.Push;
import io.sluice.node.api.topic.Sms;
import io.sluice.node.cluster.routing.Router;
import io.sluice.node.edge.creator.WorkPermissions;
import io.sluice.node.edge.resource.PolicyCache;
import io.sluice.node.leader.topic.Fanout;
import io.sluice.node.worker.outbound.Answer;
import io.sluice.node.worker.outbound.Mailer;
import io.sluice.node.worker.outbound.Providers;
import io.sluice.node.worker.topic.DeliveryParts;
import io.sluice.node.worker.topic.EnvelopeSigner;
import io.sluice.node.worker.topic.TopicFanouts;
import java.io.ByteArrayInputStream;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.security.Signature;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * HTTP endpoints in simulated time. The host of a URL says how it behaves: good, flaky or dead. Each checks the
 * signature.
 */
final class SimulatedEndpoints implements Providers {
    static final int TIMEOUT_MILLIS = 2_000;

    private static final EnvelopeSigner SIGNER = new EnvelopeSigner(() -> Optional.of("00"));

    /** By host and text, when a notification was first accepted. */
    final Map<String, Long> acceptedMillis = new TreeMap<>();

    final Set<String> forged = new TreeSet<>();

    private final SimulatedRouter router;

    SimulatedEndpoints(SimulatedRouter router) {
        this.router = router;
    }

    Fanout.Factory fanouts() {
        return fanouts(Optional.empty());
    }

    Fanout.Factory fanouts(Optional<WorkPermissions> subscriptions) {
        return fanouts(router, router.tasks, subscriptions, this);
    }

    /** For topics whose subscribers are all in the cluster. */
    static Fanout.Factory fanoutsOfQueues(Router router, DeterministicTasks tasks) {
        return fanouts(
                router, tasks, Optional.empty(), Reflection.newProxy(Providers.class, (proxy, method, arguments) -> {
                    throw new UnsupportedOperationException(method.getName());
                }));
    }

    private static Fanout.Factory fanouts(
            Router router, DeterministicTasks tasks, Optional<WorkPermissions> subscriptions, Providers providers) {
        return new TopicFanouts(new DeliveryParts(
                router,
                "us-east-1",
                "",
                Optional.empty(),
                SIGNER,
                subscriptions.map(any -> new PolicyCache(router, PolicyCache.QUEUES)),
                subscriptions,
                providers,
                SecretSeal.none(),
                tasks::nowMillis,
                new PayloadCipher()));
    }

    @Override
    public CompletableFuture<Answer> post(URI url, Map<String, String> headers, byte[] body, Runnable written) {
        JsonNode envelope = JsonObjects.parseValue(new String(body, UTF_8));
        String key = url.getHost() + " " + envelope.path("Message").asText();
        boolean dead = url.getHost().equals("dead");
        boolean accepts = url.getHost().equals("good") || (!dead && router.random.percent(40));
        if (!isSigned(envelope)) {
            forged.add(key);
        }
        if (accepts && !envelope.has("Token")) {
            acceptedMillis.putIfAbsent(key, router.tasks.nowMillis());
        }
        CompletableFuture<Answer> answer = new CompletableFuture<>();
        router.tasks.after(
                dead ? TIMEOUT_MILLIS : router.random.below(20),
                () -> answer.complete(Answer.of(accepts ? Answer.Verdict.DELIVERED : Answer.Verdict.TEMPORARY, 0, "")));
        return answer;
    }

    private static boolean isSigned(JsonNode envelope) {
        try {
            Certificate certificate = CertificateFactory.getInstance("X.509")
                    .generateCertificate(new ByteArrayInputStream(
                            SIGNER.certificate().orElseThrow().getBytes(UTF_8)));
            Signature signature = Signature.getInstance("SHA1withRSA");
            signature.initVerify(certificate);
            signature.update(Stream.of("Message", "MessageId", "SubscribeURL", "Timestamp", "Token", "TopicArn", "Type")
                    .filter(envelope::has)
                    .map(name -> name + "\n" + envelope.get(name).asText() + "\n")
                    .collect(Collectors.joining())
                    .getBytes(UTF_8));
            return signature.verify(
                    Base64.getDecoder().decode(envelope.path("Signature").asText()));
        } catch (GeneralSecurityException e) {
            return false;
        }
    }

    @Override
    public boolean mayPost(URI url) {
        return true;
    }

    @Override
    public CompletableFuture<Answer> send(Mailer.Mail mail) {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletableFuture<Answer> send(Sms sms) {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletableFuture<Answer> send(Push notification) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Optional<String> smsProblem() {
        return Optional.empty();
    }

    @Override
    public Optional<String> pushProblem(String platform) {
        return Optional.empty();
    }

    @Override
    public String smsSender() {
        return "";
    }

    @Override
    public boolean maySendFrom(String number) {
        return false;
    }

    @Override
    public Optional<String> credentialProblem(String platform, String credential) {
        return Optional.empty();
    }
}
