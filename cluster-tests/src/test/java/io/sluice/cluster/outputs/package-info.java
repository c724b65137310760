/** Work that happens once: outputs of deleted messages, keys of publishes, and the rules for failures. */
@NullMarked
package io.sluice.cluster.outputs;

import org.jspecify.annotations.NullMarked;
