package io.sluice.codegen;

/** Two Java expressions, in which {@code %s} stands for what they convert. */
record Conversion(String encoding, String decoding) {
    static final Conversion NONE = new Conversion("%s", "%s");

    static Conversion calling(String encoder, String decoder) {
        return new Conversion(encoder + "(%s)", decoder + "(%s)");
    }

    String encode(String value) {
        return encoding.formatted(value);
    }

    String decode(String stored) {
        return decoding.formatted(stored);
    }
}
