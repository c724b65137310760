package io.sluice.node.api.topic;

import java.net.URI;
import java.util.Optional;

/** What the operator's settings allow subscriptions and applications to name. */
public interface EndpointRules {
    /** False if the URL itself shows that a request to it would be refused. */
    boolean mayPost(URI url);

    /** Why every SMS would fail. */
    Optional<String> smsProblem();

    /** Why every notification for this platform would fail. */
    Optional<String> pushProblem(String platform);

    /** The sender of SMS where an account names none. */
    String smsSender();

    /** Whether an account may send SMS from this number. */
    boolean maySendFrom(String number);

    /** Why no notification could be sent with this credential. */
    Optional<String> credentialProblem(String platform, String credential);
}
