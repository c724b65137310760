/** Puts the verified load of Sluice's benchmarks on other brokers, through their own clients. */
@NullMarked
package io.sluice.peers;

import org.jspecify.annotations.NullMarked;
