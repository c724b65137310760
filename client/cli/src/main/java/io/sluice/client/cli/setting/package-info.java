/** Tables that declare each setting once, for options, resource files and descriptions. */
@NullMarked
package io.sluice.client.cli.setting;

import org.jspecify.annotations.NullMarked;
