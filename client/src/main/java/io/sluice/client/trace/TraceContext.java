package io.sluice.client.trace;

import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.Scope;
import io.opentelemetry.context.propagation.TextMapGetter;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The W3C trace context of the current thread. Does nothing unless OpenTelemetry's API is on the class path. */
public final class TraceContext {
    private static final boolean PRESENT = isPresent();

    private TraceContext() {}

    /** {@code traceparent} and perhaps {@code tracestate}; empty outside a trace. */
    public static Map<String, String> current() {
        return PRESENT ? OpenTelemetry.current() : Map.of();
    }

    /**
     * Continues a trace on this thread, until the result is run.
     *
     * @param fields gives the value of a field by its name; empty if there is none
     */
    public static Runnable enter(UnaryOperator<String> fields) {
        return PRESENT ? OpenTelemetry.enter(fields) : () -> {};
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
    private static final class OpenTelemetry implements TextMapGetter<UnaryOperator<String>> {
        private static final W3CTraceContextPropagator W3C = W3CTraceContextPropagator.getInstance();

        static Map<String, String> current() {
            Map<String, String> fields = new HashMap<>();
            W3C.inject(Context.current(), fields, (same, name, value) -> fields.put(name, value));
            return fields;
        }

        @SuppressWarnings("MustBeClosedChecker") // the caller runs the result
        static Runnable enter(UnaryOperator<String> fields) {
            Scope scope =
                    W3C.extract(Context.current(), fields, new OpenTelemetry()).makeCurrent();
            return scope::close;
        }

        @Override
        public Iterable<String> keys(UnaryOperator<String> fields) {
            return W3C.fields();
        }

        @Override
        public @Nullable String get(@Nullable UnaryOperator<String> fields, String name) {
            String value = Objects.requireNonNull(fields).apply(name);
            return value.isEmpty() ? null : value;
        }
    }
}
