package io.sluice.node.model.quota;

import io.sluice.codegen.Proto;
import io.sluice.node.model.ResourceName;

/** What a resource stores on all its tablets. */
public record ResourceUsage(@Proto(inline = true) ResourceName name, ResourceSize size, long growthBytesPerMinute) {}
