/** The verbs of the command line, and calls of the Java client beneath them, on the shared cluster. */
@NullMarked
package io.sluice.cluster.verbs;

import org.jspecify.annotations.NullMarked;
