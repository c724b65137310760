package io.sluice.node.model;

/** Kind of a resource. The number is stored on disk and must never change. */
public enum ResourceKind {
    /** A queue as in Amazon SQS. */
    QUEUE(1, "sqs");

    private final int number;
    private final String service;

    ResourceKind(int number, String service) {
        this.service = service;
        this.number = number;
    }

    /** The name of the AWS service in ARNs and in the actions of policies. */
    public String service() {
        return service;
    }

    public int number() {
        return number;
    }

    public static ResourceKind of(int number) {
        for (ResourceKind kind : values()) {
            if (kind.number == number) {
                return kind;
            }
        }
        throw new IllegalArgumentException("no resource kind has the number " + number);
    }
}
