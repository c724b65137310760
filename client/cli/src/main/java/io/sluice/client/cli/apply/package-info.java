/** Resources in a YAML file: {@code sluice apply} and {@code sluice export}. */
@NullMarked
package io.sluice.client.cli.apply;

import org.jspecify.annotations.NullMarked;
