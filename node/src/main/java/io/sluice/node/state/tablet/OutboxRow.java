package io.sluice.node.state.tablet;

import io.sluice.codegen.Proto;
import io.sluice.node.command.OutboxMessage;

/** A message that waits until another tablet has accepted or refused it. */
public record OutboxRow(@Proto(inline = true) OutboxMessage message) {}
