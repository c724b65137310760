/** The settings that a new program should begin with. */
@NullMarked
package io.sluice.client.preset;

import org.jspecify.annotations.NullMarked;
