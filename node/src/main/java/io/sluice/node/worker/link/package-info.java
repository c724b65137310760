/** Pipes whose other end is a queue of AWS or of another cluster. */
@NullMarked
package io.sluice.node.worker.link;

import org.jspecify.annotations.NullMarked;
