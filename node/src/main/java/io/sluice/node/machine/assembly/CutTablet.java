package io.sluice.node.machine.assembly;

import io.sluice.node.command.Command;
import io.sluice.node.state.Keys;
import io.sluice.node.state.Table;
import io.sluice.node.state.Tx;
import io.sluice.node.state.View;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/** The rows of a tablet that is being restored, and that nobody else uses. */
public interface CutTablet {
    <R> R read(Function<View, R> read);

    void write(Consumer<Tx> write);

    /** Applies a command as one more entry. */
    void apply(Command command);

    default <K extends Comparable<K>, V> Optional<V> get(Table<K, V> table, K key) {
        return read(view -> view.get(table, key));
    }

    default List<Keys.OfResource> resources(Table<Keys.OfResource, ?> table) {
        return keys(table, Keys.OfResource.FIRST, Keys.OfResource.END);
    }

    default <K extends Comparable<K>, V> List<K> keys(Table<K, V> table, K from, K to) {
        return read(view -> {
            List<K> keys = new ArrayList<>();
            view.scan(table, from, to, (key, row) -> keys.add(key));
            return keys;
        });
    }
}
