/** Keeps requests and answers from promising a protection that does not exist. */
@NullMarked
package io.sluice.node.edge.protection;

import org.jspecify.annotations.NullMarked;
