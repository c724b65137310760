package io.sluice.client.trace;

import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.Scope;
import io.opentelemetry.context.propagation.TextMapGetter;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Carries the W3C trace context of the current thread in the form of AWS's trace header, which is no part of a
 * message's content. Does nothing unless OpenTelemetry's API is on the class path.
 */
public final class TraceContext {
    /** The system attribute of a message. */
    public static final String HEADER = "AWSTraceHeader";

    private static final boolean PRESENT = isPresent();
    private static final String STATE = ";TraceState=";
    private static final int STATE_CHARS_MAX = 512;
    private static final Pattern IDS =
            Pattern.compile("(?=.*Root=1-([0-9a-f]{8})-([0-9a-f]{24}))(?=.*Parent=([0-9a-f]{16}))");

    private TraceContext() {}

    /** Empty outside a trace. */
    public static String currentHeader() {
        Map<String, String> fields = PRESENT ? OpenTelemetry.current() : Map.of();
        String parent = fields.get("traceparent");
        if (parent == null) {
            return "";
        }
        // Readers of the header split it at these characters.
        String state = fields.getOrDefault("tracestate", "")
                .replace("%", "%25")
                .replace("=", "%3D")
                .replace(";", "%3B");
        return "Root=1-" + parent.substring(3, 11) + "-" + parent.substring(11, 35) + ";Parent="
                + parent.substring(36, 52)
                + ";Sampled=" + Integer.parseInt(parent.substring(53, 55), 16) % 2
                + (state.isEmpty() || state.length() > STATE_CHARS_MAX ? "" : STATE + state);
    }

    /** Continues the trace of a header on this thread, until the result is run. */
    public static Runnable enter(String header) {
        Matcher ids = PRESENT && !header.isEmpty() ? IDS.matcher(header) : null;
        if (ids == null || !ids.lookingAt()) {
            return () -> {};
        }
        String flags = header.contains("Sampled=1") ? "01" : "00";
        int state = header.indexOf(STATE);
        return OpenTelemetry.enter(Map.of(
                "traceparent",
                "00-" + ids.group(1) + ids.group(2) + "-" + ids.group(3) + "-" + flags,
                "tracestate",
                state < 0
                        ? ""
                        : header.substring(state + STATE.length())
                                .replace("%3B", ";")
                                .replace("%3D", "=")
                                .replace("%25", "%")));
    }

    private static boolean isPresent() {
        try {
            Class.forName("io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator");
            return true;
        } catch (ClassNotFoundException | LinkageError e) {
            return false;
        }
    }

    /** A class of its own, so that it is loaded only if OpenTelemetry is present. */
    private static final class OpenTelemetry implements TextMapGetter<Map<String, String>> {
        private static final W3CTraceContextPropagator W3C = W3CTraceContextPropagator.getInstance();

        static Map<String, String> current() {
            Map<String, String> fields = new HashMap<>();
            W3C.inject(Context.current(), fields, (same, name, value) -> fields.put(name, value));
            return fields;
        }

        @SuppressWarnings("MustBeClosedChecker") // the caller runs the result
        static Runnable enter(Map<String, String> fields) {
            Scope scope =
                    W3C.extract(Context.current(), fields, new OpenTelemetry()).makeCurrent();
            return scope::close;
        }

        @SuppressWarnings("deprecation") // abstract in the application's older OpenTelemetry
        @Override
        public Iterable<String> keys(Map<String, String> fields) {
            return fields.keySet();
        }

        @Override
        public @Nullable String get(@Nullable Map<String, String> fields, String name) {
            return fields == null ? null : fields.get(name);
        }
    }
}
