/** What whole applications need beside the three services: templates, bucket events and links. */
@NullMarked
package io.sluice.cluster.applications;

import org.jspecify.annotations.NullMarked;
