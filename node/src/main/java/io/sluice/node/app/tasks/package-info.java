/** Periodic work, and its shared timer. */
@NullMarked
package io.sluice.node.app.tasks;

import org.jspecify.annotations.NullMarked;
