/** Bounds and measures the work of one log entry. */
@NullMarked
package io.sluice.node.machine.work;

import org.jspecify.annotations.NullMarked;
