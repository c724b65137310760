/** Translates templates of CloudFormation and SAM into resource files. */
@NullMarked
package io.sluice.client.cli.template;

import org.jspecify.annotations.NullMarked;
