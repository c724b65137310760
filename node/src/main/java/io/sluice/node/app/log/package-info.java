/** Filters for the log lines of libraries. */
@NullMarked
package io.sluice.node.app.log;

import org.jspecify.annotations.NullMarked;
