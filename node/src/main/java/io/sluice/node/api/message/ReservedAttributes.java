package io.sluice.node.api.message;

import java.util.List;
import java.util.Set;

/** The names of attributes that mean something to Sluice, and that links read or set. */
public final class ReservedAttributes {
    public static final String PREFIX = "sluice.";

    // Message attributes, which a queue with extensions reads.
    public static final String IDEMPOTENCY_KEY = PREFIX + "idempotencyKey";
    public static final String DELIVER_AT = PREFIX + "deliverAt";
    public static final String TIME_TO_LIVE = PREFIX + "timeToLive";

    /**
     * Like the next two, a system attribute of a copy. It names the message's source and content. The entry's own
     * idempotency key is then its id at the source.
     */
    public static final String COPY_KEY = PREFIX + "copyKey";

    /** A receive returns it too, unless it is the default. */
    public static final String PRIORITY = PREFIX + "priority";

    /** What is left of the lifetime, or 0 for no lifetime. A receive returns it too, if there is one. */
    public static final String MILLIS_TO_LIVE = PREFIX + "millisToLive";

    /** A system attribute that a receive returns only if it names it: the id before the message's first move. */
    public static final String FIRST_MESSAGE_ID = PREFIX + "firstMessageId";

    /** The message attributes that ask for a feature. */
    public static final List<String> EXTENSIONS = List.of(DELIVER_AT, IDEMPOTENCY_KEY, PRIORITY, TIME_TO_LIVE);

    /** Instrumented SDKs give each attempt new values of these message attributes. */
    public static final Set<String> TRACE_CONTEXT = Set.of("traceparent", "tracestate", "baggage");

    private ReservedAttributes() {}
}
