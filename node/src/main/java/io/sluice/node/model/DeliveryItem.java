package io.sluice.node.model;

/**
 * A record of a journal on its way to other resources.
 *
 * @param number its number in the journal
 */
public record DeliveryItem(long number, Bytes payload, String groupId) {}
