package io.sluice.client;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * Result of a batch. The keys are the positions of the entries in the batch, from 0; every entry is in exactly one of
 * the two maps.
 */
public record BatchResult<T>(Map<Integer, T> successful, Map<Integer, Failure> failed) {

    public BatchResult {
        successful = Collections.unmodifiableMap(new TreeMap<>(successful));
        failed = Collections.unmodifiableMap(new TreeMap<>(failed));
    }

    /**
     * Why an entry failed.
     *
     * @param code the AWS error code
     * @param message the AWS error text
     * @param senderFault true when the request is at fault, so a retry cannot succeed
     */
    public record Failure(String code, String message, boolean senderFault) {}

    /** Throws the first failure, if there is one, as {@link SluiceException.Rejected}. */
    public void requireSuccess() {
        if (!failed.isEmpty()) {
            Failure first = failed.values().iterator().next();
            throw new SluiceException.Rejected(first.code(), first.message());
        }
    }
}
