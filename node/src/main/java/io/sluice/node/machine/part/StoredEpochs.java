package io.sluice.node.machine.part;

import io.sluice.node.model.Epochs;
import io.sluice.node.model.ResourceId;
import io.sluice.node.state.Keys;
import io.sluice.node.state.Tx;
import io.sluice.node.state.View;
import io.sluice.node.state.catalog.CatalogTables;
import java.util.ArrayList;
import java.util.List;

/** The {@link Epochs} in the catalog. Only a restore writes them, so they never change while a cluster runs. */
public final class StoredEpochs {
    private StoredEpochs() {}

    public static Epochs get(View catalog, ResourceId resource) {
        List<Epochs.Start> starts = new ArrayList<>();
        catalog.scan(
                CatalogTables.EPOCHS,
                new Keys.InLine(resource, 0, 0),
                new Keys.InLine(resource, -1L, 0),
                (key, millis) -> starts.add(new Epochs.Start((int) key.line(), key.number(), millis)));
        return new Epochs(starts);
    }

    public static void add(Tx catalog, ResourceId resource, Epochs.Start start) {
        catalog.put(CatalogTables.EPOCHS, new Keys.InLine(resource, start.shard(), start.number()), start.millis());
    }
}
