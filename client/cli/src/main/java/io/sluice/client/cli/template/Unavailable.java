package io.sluice.client.cli.template;

/** A value depends on a resource that Sluice does not create. */
final class Unavailable extends RuntimeException {
    private static final long serialVersionUID = 1L;

    Unavailable(String message) {
        super(message);
    }
}
