/**
 * Identities, permissions and policies. Independent of protocols: this package only decides, and its callers enforce
 * the decision.
 */
@NullMarked
package io.sluice.node.api.access;

import org.jspecify.annotations.NullMarked;
