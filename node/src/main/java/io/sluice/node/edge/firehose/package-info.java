/** The API of Amazon Data Firehose. A delivery stream is a pipe whose sink is in {@code worker.firehose}. */
@NullMarked
package io.sluice.node.edge.firehose;

import org.jspecify.annotations.NullMarked;
