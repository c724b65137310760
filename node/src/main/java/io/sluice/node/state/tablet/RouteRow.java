package io.sluice.node.state.tablet;

import io.sluice.node.model.Residence;
import io.sluice.node.model.TabletId;
import java.util.List;

/**
 * The ways that messages take from one queue to another, oldest first. Only the last leg can be empty: it is then the
 * best known address.
 */
public record RouteRow(List<Leg> legs) {
    public RouteRow {
        legs = List.copyOf(legs);
    }

    /**
     * An address of the destination queue.
     *
     * @param residence see {@link Residence}
     * @param messages how many wait in the outbox with this address
     */
    public record Leg(TabletId tablet, long residence, long messages) {
        public Leg plus(int change) {
            return new Leg(tablet, residence, messages + change);
        }
    }
}
