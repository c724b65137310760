package io.sluice.node.app.config;

/** Settings of logging, which goes to standard output. */
public record LoggingSettings(Format format, Level level, AuditOverflow auditOverflow) implements Section {
    /** One line of text per event, or one JSON object per line for log collectors. */
    public enum Format {
        TEXT,
        JSON
    }

    /** Minimum level of Sluice's own loggers; libraries log from WARN. */
    public enum Level {
        TRACE,
        DEBUG,
        INFO,
        WARN,
        ERROR
    }

    /** What a node does while the output takes no audit lines. */
    public enum AuditOverflow {
        REFUSE,
        DROP,
        EXIT
    }

    static LoggingSettings defaults() {
        return new LoggingSettings(Format.TEXT, Level.INFO, AuditOverflow.REFUSE);
    }
}
