/** The randomized test of whole clusters, whose nodes run in the test's JVM and are linked through relays. */
@NullMarked
package io.sluice.cluster.random;

import org.jspecify.annotations.NullMarked;
