/** Tests of the package of the same name. */
@NullMarked
package io.sluice.node.api.secret;

import org.jspecify.annotations.NullMarked;
