/** The names, ARNs, URLs and page tokens of resources, and the syntax of their policies and batches. */
@NullMarked
package io.sluice.node.api.resource;

import org.jspecify.annotations.NullMarked;
