package io.sluice.node.state.catalog;

import io.sluice.node.model.expiry.ExpiredQueue;

/**
 * An expired queue that may still have subscriptions.
 *
 * @param heldUntilMillis log time until which no new queue gets its name
 */
public record ExpiredRow(ExpiredQueue expired, long heldUntilMillis) {}
