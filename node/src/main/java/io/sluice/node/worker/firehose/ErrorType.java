package io.sluice.node.worker.firehose;

/** Why records are under the error prefix, in the words of Firehose. */
enum ErrorType {
    PROCESSING("processing-failed"),
    CONVERSION("format-conversion-failed"),
    ENDPOINT("http-endpoint-failed");

    private final String text;

    ErrorType(String text) {
        this.text = text;
    }

    String text() {
        return text;
    }
}
