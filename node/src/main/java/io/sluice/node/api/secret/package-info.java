/** Seals the secrets that rows hold, and masks those in URLs. */
@NullMarked
package io.sluice.node.api.secret;

import org.jspecify.annotations.NullMarked;
