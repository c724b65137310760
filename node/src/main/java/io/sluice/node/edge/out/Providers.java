package io.sluice.node.edge.out;

import java.net.URI;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The ways out of the cluster. Each call makes one attempt. */
public interface Providers {
    /** False if the URL itself shows that {@link #post} would refuse it. */
    boolean mayPost(URI url);

    /** Posts to a subscriber's URL, unless its address is internal. Runs {@code written} when the body has left. */
    CompletableFuture<Answer> post(URI url, Map<String, String> headers, byte[] body, Runnable written);

    CompletableFuture<Answer> send(Mailer.Mail mail);

    CompletableFuture<Answer> send(Sms sms);

    CompletableFuture<Answer> send(Push notification);

    /** The sender of SMS where an account names none. */
    String smsSender();

    /** Whether an account may send SMS from this number. */
    boolean maySendFrom(String number);

    /** Why no notification could be sent with this credential. */
    Optional<String> credentialProblem(String platform, String credential);
}
