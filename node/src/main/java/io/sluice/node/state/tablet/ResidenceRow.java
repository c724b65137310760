package io.sluice.node.state.tablet;

import io.sluice.node.model.TabletId;
import java.util.Optional;

/**
 * What the last relocation of a queue has done on this tablet.
 *
 * @param leftFor the tablet that it went to; absent if it came here
 */
public record ResidenceRow(long relocation, Optional<TabletId> leftFor) {}
