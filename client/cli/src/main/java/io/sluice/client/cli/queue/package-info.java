/** Commands for queues and their messages. */
@NullMarked
package io.sluice.client.cli.queue;

import org.jspecify.annotations.NullMarked;
