/** Commands for streams, consumer groups and pipes. */
@NullMarked
package io.sluice.client.cli.stream;

import org.jspecify.annotations.NullMarked;
