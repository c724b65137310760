/** Tests of who may do what. */
@NullMarked
package io.sluice.node.api.access;

import org.jspecify.annotations.NullMarked;
