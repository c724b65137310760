/** Benchmarks. They load a queue, verify every message on request, and measure latency from the intended send time. */
@NullMarked
package io.sluice.client.bench;

import org.jspecify.annotations.NullMarked;
