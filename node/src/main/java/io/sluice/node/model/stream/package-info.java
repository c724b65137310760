/** The values of streams, consumer groups and pipes. */
@NullMarked
package io.sluice.node.model.stream;

import org.jspecify.annotations.NullMarked;
