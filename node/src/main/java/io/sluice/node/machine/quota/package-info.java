/** What the rules of the catalog and of streams share to hold accounts to their quotas. */
@NullMarked
package io.sluice.node.machine.quota;

import org.jspecify.annotations.NullMarked;
