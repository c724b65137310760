/** Makes each fault once, while all the checks that need it run side by side. Begin at {@link Scenario}. */
@NullMarked
package io.sluice.cluster.fault;

import org.jspecify.annotations.NullMarked;
