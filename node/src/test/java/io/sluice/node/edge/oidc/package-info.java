/** Tests of OIDC tokens. */
@NullMarked
package io.sluice.node.edge.oidc;

import org.jspecify.annotations.NullMarked;
