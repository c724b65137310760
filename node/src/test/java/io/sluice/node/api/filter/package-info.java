/** Tests of the package of the same name. */
@NullMarked
package io.sluice.node.api.filter;

import org.jspecify.annotations.NullMarked;
