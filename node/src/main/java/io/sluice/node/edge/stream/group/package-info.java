/** Consumer groups and pipes. */
@NullMarked
package io.sluice.node.edge.stream.group;

import org.jspecify.annotations.NullMarked;
