/** The way of log lines to the output: filters, and the buffer that keeps threads from waiting for its reader. */
@NullMarked
package io.sluice.node.app.log;

import org.jspecify.annotations.NullMarked;
