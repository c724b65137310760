package io.sluice.node.worker.firehose.format;

/** A record cannot be processed, and goes under the error prefix. The reason quotes none of its data. */
public final class BadRecord extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public BadRecord(String reason) {
        super(reason, null, false, false);
    }

    public String reason() {
        return String.valueOf(getMessage());
    }
}
