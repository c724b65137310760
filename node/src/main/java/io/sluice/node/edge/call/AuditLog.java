package io.sluice.node.edge.call;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import com.google.protobuf.Message;
import io.sluice.api.v1.AccessKeyInfo;
import io.sluice.api.v1.ActivateEncryptionKeyResponse;
import io.sluice.api.v1.AssumeRoleWithWebIdentityResponse;
import io.sluice.api.v1.CreateAccessKeyResponse;
import io.sluice.api.v1.CreateRoleResponse;
import io.sluice.api.v1.RoleInfo;
import io.sluice.node.api.access.Action;
import io.sluice.node.api.access.Caller;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.call.ApiError;
import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.api.call.ErrorShape;
import io.sluice.node.api.call.Failures;
import java.net.InetAddress;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LoggingEventBuilder;

/** Logs who changed the cluster or a resource, and who was refused. Never logs data, attributes or secrets. */
public final class AuditLog {
    public static final String LOGGER = "io.sluice.audit";

    private static final Logger LOG = LoggerFactory.getLogger(LOGGER);
    private static final int VALUE_CHARS_MAX = 512;

    /** Reads, and calls that move messages. Any other operation is logged, so a new one cannot be forgotten. */
    private static final Pattern ROUTINE =
            Pattern.compile("\\w+:((Get|List|Describe|Read|Check|Browse|Search|Trace|Compare|Diagnose|Test).*"
                    + "|(Send|Receive|Delete|Schedule|Reschedule)Message|ChangeMessageVisibility|CancelSchedule"
                    + "|PutRecordBatch|(Receive|Acknowledge|Update).*QueueRecords.*"
                    + "|ReleaseMessageGroup|Publish|PutRecords?|SubscribeToShard|.*Items?|Query|Scan|CloseSnapshot)");

    /** The fields of a request that name what it is about. */
    private static final Pattern TARGET =
            Pattern.compile("(.*_)?(name|arn)|queue_url|(node|tablet|key|access_key)_id|account|node|force");

    /** Whoever knows the end of a subscription's ARN can unsubscribe it. */
    private static final Pattern SUBSCRIPTION_SECRET = Pattern.compile("(?<=:\\p{XDigit}{8})-[-\\p{XDigit}]{27}");

    private static final Pattern CLAIMED_KEY = Pattern.compile("(?:Bearer |Credential=)([\\w-]{1,128})(?:[:/]|%2F)");

    static final ApiError STALLED = new ApiError(
            ErrorShape.SERVICE_UNAVAILABLE,
            "This node cannot write its audit log, so it changes no resource and no setting. Call another node, or"
                    + " repair the program that reads this node's output.");

    private AuditLog() {}

    /** Tells whether administrative calls may begin. Thread-safe, and never blocks. */
    @FunctionalInterface
    public interface Gate {
        Gate OPEN = () -> true;

        /** False while their lines cannot be written. */
        boolean isOpen();
    }

    static boolean isAdministrative(Action action) {
        return !ROUTINE.matcher(action.name()).matches();
    }

    /** Logs the failure of a part of a call, if it was denied. The call itself goes on. */
    public static void partFailed(ApiCall part, Message request, Throwable thrown) {
        ended(part, false, request, null, thrown);
    }

    /** Logs the end of a call if it is administrative or was denied. */
    static void ended(
            ApiCall call,
            boolean administrative,
            Object request,
            @Nullable Object response,
            @Nullable Throwable thrown) {
        Optional<ErrorShape> error = thrown != null && Failures.cause(thrown) instanceof ApiFailure failure
                ? Optional.of(failure.error().shape())
                : Optional.empty();
        // Anybody can try to log in, and only refusals have a limited rate.
        boolean denied = error.equals(Optional.of(ErrorShape.ACCESS_DENIED))
                || (thrown != null && call.action().equals(Action.ASSUME_ROLE));
        if (denied || administrative) {
            Caller caller = call.caller();
            event(
                            denied,
                            caller.identity().credential(),
                            caller.address(),
                            call.action().name())
                    .addKeyValue("principal", escaped(caller.identity().arn()))
                    .addKeyValue(
                            "resource",
                            escaped(Stream.concat(results(response), targets((Message) request))
                                    .collect(Collectors.joining(" "))))
                    .addKeyValue(
                            "outcome",
                            thrown == null ? "OK" : error.map(ErrorShape::name).orElse("UNKNOWN"))
                    .log(denied ? "refused" : "administrative call");
        }
    }

    /**
     * Logs a call that was refused before it reached its operation, or during a stream.
     *
     * @param authorization what the caller presented; only the id of the key is logged
     */
    public static void refused(String authorization, Optional<InetAddress> address, String action, String reason) {
        Matcher claimed = CLAIMED_KEY.matcher(authorization);
        event(true, claimed.find() ? claimed.group(1) : "", address, action)
                .addKeyValue("outcome", escaped(reason))
                .log("refused");
    }

    private static LoggingEventBuilder event(
            boolean refusal, String key, Optional<InetAddress> address, String action) {
        return (refusal ? LOG.atWarn() : LOG.atInfo())
                .addKeyValue("action", escaped(action))
                .addKeyValue("key", escaped(key))
                .addKeyValue("address", address.map(InetAddress::getHostAddress).orElse(""));
    }

    /** What only the response can name. */
    private static Stream<String> results(@Nullable Object response) {
        if (response instanceof CreateAccessKeyResponse created) {
            AccessKeyInfo key = created.getKey();
            return Stream.of(
                    "created=" + key.getKeyId(),
                    "actions=" + key.getActionsList(),
                    "resources=" + key.getResourcesList());
        }
        if (response instanceof CreateRoleResponse created) {
            RoleInfo role = created.getRole();
            return Stream.of(
                    "issuer=" + role.getIssuer(),
                    "subjects=" + role.getSubjectsList(),
                    "actions=" + role.getActionsList(),
                    "resources=" + role.getResourcesList());
        }
        if (response instanceof AssumeRoleWithWebIdentityResponse session) {
            return Stream.of(
                    "subject=" + session.getSubjectFromWebIdentityToken(),
                    "created=" + session.getCredentials().getAccessKeyId());
        }
        return response instanceof ActivateEncryptionKeyResponse activated
                ? Stream.of("activated=" + activated.getKeyId())
                : Stream.empty();
    }

    private static Stream<String> targets(Message request) {
        return request.getAllFields().entrySet().stream()
                .filter(field -> !field.getKey().isRepeated()
                        && TARGET.matcher(field.getKey().getName()).matches())
                .flatMap(field -> field.getValue() instanceof Message inner
                        ? targets(inner)
                        : Stream.of(field.getKey().getName() + "=" + field.getValue()));
    }

    /** A caller's text cannot end its value or its line. */
    private static String escaped(String text) {
        String shortened = text.substring(0, Math.min(text.length(), VALUE_CHARS_MAX));
        return new String(JsonStringEncoder.getInstance()
                .quoteAsString(SUBSCRIPTION_SECRET.matcher(shortened).replaceAll("")));
    }
}
