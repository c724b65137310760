/** Benchmarks of queues, and the demo. */
@NullMarked
package io.sluice.client.bench.queue;

import org.jspecify.annotations.NullMarked;
