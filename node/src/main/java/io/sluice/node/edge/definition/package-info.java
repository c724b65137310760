/** Checks the definitions of resources of every kind without creating them. */
@NullMarked
package io.sluice.node.edge.definition;

import org.jspecify.annotations.NullMarked;
