/** What loads share: bodies, counting, latencies, and the killing of a leader. */
@NullMarked
package io.sluice.client.bench.load;

import org.jspecify.annotations.NullMarked;
