package io.sluice.node.worker.outbound;

import io.sluice.node.api.topic.EndpointRules;
import io.sluice.node.api.topic.Push;
import io.sluice.node.api.topic.Sms;
import java.net.URI;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** The ways out of the cluster. Each call makes one attempt. */
public interface Providers extends EndpointRules {
    /** Posts to a subscriber's URL, unless its address is internal. Runs {@code written} when the body has left. */
    CompletableFuture<Answer> post(URI url, Map<String, String> headers, byte[] body, Runnable written);

    CompletableFuture<Answer> send(Mailer.Mail mail);

    CompletableFuture<Answer> send(Sms sms);

    CompletableFuture<Answer> send(Push notification);
}
