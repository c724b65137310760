package io.sluice.node.app.log;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.UnsynchronizedAppenderBase;
import ch.qos.logback.core.encoder.Encoder;

/** Encodes each event on the thread that logs it, and adds the line to a {@link LogBuffer}. */
public final class BufferAppender extends UnsynchronizedAppenderBase<ILoggingEvent> {
    private final LogBuffer buffer;
    private final LogBuffer.Kind kind;
    private final Encoder<ILoggingEvent> encoder;

    public BufferAppender(LogBuffer buffer, LogBuffer.Kind kind, Encoder<ILoggingEvent> encoder) {
        this.buffer = buffer;
        this.kind = kind;
        this.encoder = encoder;
    }

    @Override
    protected void append(ILoggingEvent event) {
        buffer.add(kind, encoder.encode(event));
    }
}
