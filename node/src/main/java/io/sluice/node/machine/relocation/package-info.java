/** Copies the rows of a queue between tablets, and knows where queues went (ADR 0041). */
@NullMarked
package io.sluice.node.machine.relocation;

import org.jspecify.annotations.NullMarked;
