/** The routes of the HTTP port that belong to no API. */
@NullMarked
package io.sluice.node.app.routes;

import org.jspecify.annotations.NullMarked;
