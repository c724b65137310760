/**
 * What the values of the APIs mean: errors, names, payloads, secrets, policies and settings. Both {@code edge} and
 * {@code worker} use them. Nothing here serves or routes a call.
 */
@NullMarked
package io.sluice.node.api;

import org.jspecify.annotations.NullMarked;
