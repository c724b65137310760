/** Turns published messages into what each subscriber gets, and sends them to outside endpoints. */
@NullMarked
package io.sluice.node.worker.topic;

import org.jspecify.annotations.NullMarked;
