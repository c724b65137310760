/** What a consumer of a queue holds, and the names of attributes that Sluice reads. */
@NullMarked
package io.sluice.node.api.queue;

import org.jspecify.annotations.NullMarked;
