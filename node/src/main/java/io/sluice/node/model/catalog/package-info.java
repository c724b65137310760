/** The values of the catalog: members, tablets and access keys. */
@NullMarked
package io.sluice.node.model.catalog;

import org.jspecify.annotations.NullMarked;
