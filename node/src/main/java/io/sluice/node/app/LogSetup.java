package io.sluice.node.app;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.JsonEncoder;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.jul.LevelChangePropagator;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.core.encoder.Encoder;
import ch.qos.logback.core.filter.Filter;
import ch.qos.logback.core.spi.FilterReply;
import io.sluice.node.app.config.LoggingSettings;
import io.sluice.node.app.log.BufferAppender;
import io.sluice.node.app.log.LogBuffer;
import io.sluice.node.app.log.RefusalRateLimit;
import io.sluice.node.app.log.UnknownHostFilter;
import io.sluice.node.edge.call.AuditLog;
import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.bridge.SLF4JBridgeHandler;

/** Sends all logging of the process, including {@code java.util.logging}, to a {@link LogBuffer}. */
final class LogSetup {
    private static final String LINE = "%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX} %-5level [%thread] %logger{0} - %msg %kvp%n";

    /** Short stack traces for libraries: the first line is enough. */
    private static final String LIBRARY_LINE = LINE + "%ex{short}";

    private LogSetup() {}

    /** Replaces the existing logging configuration. Call it once, before anything else starts. */
    static void start(LoggingSettings settings, LogBuffer buffer, Fatal fatal) {
        LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();
        context.reset();
        // Propagates log levels to java.util.logging, so that disabled levels cost nothing there.
        LevelChangePropagator propagator = new LevelChangePropagator();
        propagator.setContext(context);
        propagator.setResetJUL(true);
        propagator.start();
        context.addListener(propagator);
        SLF4JBridgeHandler.removeHandlersForRootLogger();
        SLF4JBridgeHandler.install();

        ch.qos.logback.classic.Logger libraries = context.getLogger(Logger.ROOT_LOGGER_NAME);
        BufferAppender ofLibraries =
                appender(context, buffer, LogBuffer.Kind.ORDINARY, settings.format(), LIBRARY_LINE);
        ofLibraries.addFilter(new StartingReplicaFilter());
        Logger unknownHosts = LoggerFactory.getLogger(UnknownHostFilter.class);
        ofLibraries.addFilter(new UnknownHostFilter(host -> unknownHosts.warn("cannot find the address of {}", host)));
        libraries.addAppender(ofLibraries);
        libraries.setLevel(Level.WARN);
        ch.qos.logback.classic.Logger ours = context.getLogger("io.sluice");
        ours.addAppender(appender(context, buffer, LogBuffer.Kind.ORDINARY, settings.format(), LINE));
        ours.setAdditive(false);
        ours.setLevel(Level.valueOf(settings.level().name()));
        // A gap in the log is reported at every level.
        context.getLogger(LogBuffer.class).setLevel(Level.WARN);

        BufferAppender limited = appender(context, buffer, LogBuffer.Kind.AUDIT, settings.format(), LINE);
        limited.addFilter(new RefusalRateLimit());
        ch.qos.logback.classic.Logger audit = context.getLogger(AuditLog.LOGGER);
        audit.addAppender(limited);
        audit.setAdditive(false);
        audit.setLevel(Level.INFO);
        buffer.onDrop(kind -> {
            if (kind == LogBuffer.Kind.AUDIT && settings.auditOverflow() == LoggingSettings.AuditOverflow.EXIT) {
                fatal.broken(
                        "an audit line is lost, and logging.auditOverflow is exit",
                        new IOException("standard output takes no more lines"));
            }
        });
    }

    static AuditLog.Gate auditGate(LoggingSettings settings, LogBuffer buffer) {
        return settings.auditOverflow() == LoggingSettings.AuditOverflow.DROP
                ? AuditLog.Gate.OPEN
                : () -> !buffer.isStalled();
    }

    private static BufferAppender appender(
            LoggerContext context, LogBuffer buffer, LogBuffer.Kind kind, LoggingSettings.Format format, String line) {
        BufferAppender appender = new BufferAppender(
                buffer,
                kind,
                switch (format) {
                    case TEXT -> text(context, line);
                    case JSON -> json(context);
                });
        appender.setContext(context);
        appender.start();
        return appender;
    }

    private static Encoder<ILoggingEvent> text(LoggerContext context, String line) {
        PatternLayoutEncoder text = new PatternLayoutEncoder();
        text.setContext(context);
        text.setPattern(line);
        text.start();
        return text;
    }

    private static Encoder<ILoggingEvent> json(LoggerContext context) {
        JsonEncoder json = new JsonEncoder();
        json.setContext(context);
        json.setWithFormattedMessage(true);
        json.setWithMessage(false);
        json.setWithContext(false);
        json.setWithSequenceNumber(false);
        json.setWithNanoseconds(false);
        json.start();
        return json;
    }

    /** Lets the audit log follow {@code logging.level}, where every caller is the same. */
    static void quietAudit() {
        ((ch.qos.logback.classic.Logger) LoggerFactory.getLogger(AuditLog.LOGGER)).setLevel(null);
    }

    /** Ratis logs an error for each append that reaches a replica while it starts. The leader just sends it again. */
    private static final class StartingReplicaFilter extends Filter<ILoggingEvent> {
        @Override
        public FilterReply decide(ILoggingEvent event) {
            IThrowableProxy thrown = event.getThrowableProxy();
            return thrown != null && thrown.getClassName().endsWith(".ServerNotReadyException")
                    ? FilterReply.DENY
                    : FilterReply.NEUTRAL;
        }
    }
}
