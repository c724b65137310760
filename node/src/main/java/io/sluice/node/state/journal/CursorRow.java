package io.sluice.node.state.journal;

/**
 * How far a resource has received a journal.
 *
 * @param next lowest number that is new to it
 */
public record CursorRow(long next) {}
