/** Verifies OIDC tokens by the public keys of their issuers. */
@NullMarked
package io.sluice.node.edge.oidc;

import org.jspecify.annotations.NullMarked;
