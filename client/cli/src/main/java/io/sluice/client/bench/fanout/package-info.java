/** Benchmarks of topics and streams. */
@NullMarked
package io.sluice.client.bench.fanout;

import org.jspecify.annotations.NullMarked;
