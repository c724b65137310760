package io.sluice.node.state.tablet;

import io.sluice.node.state.Keys;
import io.sluice.node.state.ProtobufRowCodec;
import io.sluice.node.state.RowCodec;
import io.sluice.node.state.Table;
import io.sluice.node.state.TableId;
import io.sluice.node.state.Tx;
import io.sluice.node.state.View;
import java.util.List;
import java.util.Optional;

/** The tables in which data tablets keep track of relocations. {@link TableId} describes each. */
public final class RelocationTables {
    private static final TabletRowsCodec CODEC = new GeneratedTabletRowsCodec();

    public static final Table<Keys.Only, RelocationRow> LAST =
            new Table<>(TableId.TABLET_RELOCATION, Keys.ONLY, ProtobufRowCodec.of(CODEC.relocation()));

    public static final Table<Keys.Only, CopyRow> COPY =
            new Table<>(TableId.RELOCATION_COPY, Keys.ONLY, ProtobufRowCodec.of(CODEC.copy()));

    public static final Table<Keys.OfResource, ResidenceRow> RESIDENCES =
            new Table<>(TableId.RESIDENCES, Keys.OF_RESOURCE, ProtobufRowCodec.of(CODEC.residence()));

    public static final Table<Keys.OfNumber, Long> HAND_OVERS =
            new Table<>(TableId.HAND_OVERS, Keys.NUMBER, RowCodec.NUMBER);

    public static final Table<Keys.InResource, RouteRow> ROUTES =
            new Table<>(TableId.DEPARTURE_ROUTES, Keys.IN_RESOURCE, ProtobufRowCodec.of(CODEC.route()));

    public static final List<Table<?, ?>> ALL = List.of(LAST, COPY, RESIDENCES, HAND_OVERS, ROUTES);

    private RelocationTables() {}

    public static Optional<RelocationRow> last(View view) {
        return view.get(LAST, new Keys.Only());
    }

    public static void putLast(Tx tx, RelocationRow row) {
        tx.put(LAST, new Keys.Only(), row);
    }
}
