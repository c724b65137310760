/** Calls that are generated from the models of the APIs. */
@NullMarked
package io.sluice.cluster.fuzz;

import org.jspecify.annotations.NullMarked;
