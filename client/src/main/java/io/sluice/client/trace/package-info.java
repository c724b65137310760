/** Passes W3C trace context from senders to handlers. Not part of the stable API. */
@NullMarked
package io.sluice.client.trace;

import org.jspecify.annotations.NullMarked;
