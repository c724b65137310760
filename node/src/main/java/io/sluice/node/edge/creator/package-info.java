/** Whether work that outlasts the call which set it up may go on. */
@NullMarked
package io.sluice.node.edge.creator;

import org.jspecify.annotations.NullMarked;
