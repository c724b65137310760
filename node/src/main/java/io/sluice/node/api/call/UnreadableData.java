package io.sluice.node.api.call;

/** A stored message or record cannot be read. Whoever reads several must let the others through. */
public final class UnreadableData extends ApiFailure {
    private static final long serialVersionUID = 1L;

    public UnreadableData(String reason) {
        super(ErrorShape.SERVICE_UNAVAILABLE, reason);
    }

    public String reason() {
        return error().text();
    }
}
