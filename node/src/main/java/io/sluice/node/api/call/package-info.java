/** One call of an API, and the errors that it can end with. */
@NullMarked
package io.sluice.node.api.call;

import org.jspecify.annotations.NullMarked;
