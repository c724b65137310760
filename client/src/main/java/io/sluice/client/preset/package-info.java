/** Short ways to the defaults. */
@NullMarked
package io.sluice.client.preset;

import org.jspecify.annotations.NullMarked;
