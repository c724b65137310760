/** The work that the cluster does by itself, outside its logs. This package runs the pipes of a node. */
@NullMarked
package io.sluice.node.worker;

import org.jspecify.annotations.NullMarked;
