/** Files of messages: their format, and the import that sends them to a queue. */
@NullMarked
package io.sluice.client.cli.saved;

import org.jspecify.annotations.NullMarked;
