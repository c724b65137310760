/** Encodes commands, queries and replies for the log, the disk and other nodes. */
@NullMarked
package io.sluice.node.command.codec;

import org.jspecify.annotations.NullMarked;
