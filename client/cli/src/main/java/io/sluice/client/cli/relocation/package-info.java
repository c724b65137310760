/** Shows and changes which tablet a queue is on. */
@NullMarked
package io.sluice.client.cli.relocation;

import org.jspecify.annotations.NullMarked;
