package io.sluice.node.worker.outbound;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.base.Throwables;
import io.sluice.node.api.message.JsonObjects;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/**
 * How an attempt ended.
 *
 * @param status the protocol's status code; 0 if there was none
 * @param pauseMillis how long the other side asks to be left alone
 */
public record Answer(Verdict verdict, int status, String text, long pauseMillis) {
    /** What follows from an answer. */
    public enum Verdict {
        DELIVERED,
        CAPTURED,
        /** Another attempt may succeed. */
        TEMPORARY,
        /** This message will never be taken. */
        REFUSED,
        /** The device or number takes no messages any more. */
        GONE
    }

    public static Answer of(Verdict verdict, int status, String text) {
        return new Answer(verdict, status, text, 0);
    }

    /** The status decides, even if the body never ends. */
    static Answer of(HttpResult result) {
        int status = result.status();
        if (status == 0 && result.cause().isPresent()) {
            return failed(result.cause().orElseThrow());
        }
        Verdict verdict = switch (status / 100) {
            case 2 -> Verdict.DELIVERED;
            case 3, 4 -> status == 429 ? Verdict.TEMPORARY : Verdict.REFUSED;
            default -> Verdict.TEMPORARY;
        };
        return new Answer(verdict, status, result.body(), result.retryAfterMillis());
    }

    public static Answer refused(String reason) {
        return of(Verdict.REFUSED, 0, reason);
    }

    static Answer captured(String message) {
        return of(Verdict.CAPTURED, 0, message);
    }

    static Answer failed(Throwable thrown) {
        Throwable root = Throwables.getRootCause(thrown);
        return root instanceof AddressGuard.Blocked
                ? refused(String.valueOf(root.getMessage()))
                : of(
                        Verdict.TEMPORARY,
                        0,
                        root.getClass().getSimpleName() + (root.getMessage() == null ? "" : ": " + root.getMessage()));
    }

    /** Tenants read this. A library's text may quote the operator's login, so only the log gets it. */
    static Answer providerFailed(Throwable thrown) {
        LoggerFactory.getLogger(Answer.class).debug("a provider failed", thrown);
        return of(
                Verdict.TEMPORARY,
                0,
                "the provider failed: "
                        + Throwables.getRootCause(thrown).getClass().getSimpleName());
    }

    /** Some providers answer a failure with status 200, and tell it only in their JSON. */
    Answer unlessBodyReportsFailure() {
        JsonNode body = JsonObjects.parseValue(text);
        boolean failed = Stream.of("error", "errors").map(body::path).anyMatch(Answer::namesError)
                || Stream.of("success", "ok").anyMatch(name -> !body.path(name).asBoolean(true))
                || body.path("status").asText().matches("(?i)error|fail(ed|ure)?|rejected");
        return verdict == Verdict.DELIVERED && failed ? as(Verdict.REFUSED) : this;
    }

    private static boolean namesError(JsonNode value) {
        return value.isContainerNode() ? !value.isEmpty() : !value.asText().matches("(?i)|0|false|null|none");
    }

    Answer as(Verdict other) {
        return new Answer(other, status, text, pauseMillis);
    }
}
