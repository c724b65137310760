package io.sluice.client.bench.load;

/**
 * Commands that kill and restart a node. They run in a shell; {@code {node}} is replaced by the number at the end of
 * the node's id.
 *
 * @param killCommand kills the node
 * @param restartCommand restarts the node 5 s later; blank to leave it down
 */
public record KillCommands(String killCommand, String restartCommand) {}
