/** What a pipe does on the node that runs it: a source, a sink, and the loop between them. */
@NullMarked
package io.sluice.node.worker.pipe;

import org.jspecify.annotations.NullMarked;
