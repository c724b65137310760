package io.sluice.node.ageing;

import io.sluice.node.command.Command;
import io.sluice.node.command.Query;
import io.sluice.node.state.TableId;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.ObjIntConsumer;
import java.util.stream.IntStream;

/**
 * One kind of state that can pile up on a tablet, and what can happen to all of it at once.
 *
 * @param fill stores an amount that is proportional to its second argument
 * @param queries are asked before and after the work that each event leaves
 * @param growsToLimit whether a step may grow with this state, because a stated limit keeps the state small
 */
record OldState(
        String name, ObjIntConsumer<AgeingTablet> fill, List<Event> events, List<Query> queries, boolean growsToLimit) {
    OldState(String name, ObjIntConsumer<AgeingTablet> fill, List<Event> events, List<Query> queries) {
        this(name, fill, events, queries, false);
    }

    /** @param tablesEmptied have no rows once the duties have finished; without any, only their first steps run */
    record Event(String name, Consumer<AgeingTablet> action, List<TableId> tablesEmptied) {
        Event(String name, Consumer<AgeingTablet> action, TableId... tablesEmptied) {
            this(name, action, List.of(tablesEmptied));
        }

        static Event twoWeeks(TableId... tablesEmptied) {
            return new Event("two weeks pass", tablet -> tablet.pass(AgeingTablet.TWO_WEEKS), tablesEmptied);
        }

        static Event of(String name, Command command, TableId... tablesEmptied) {
            return new Event(name, tablet -> tablet.apply(command), tablesEmptied);
        }
    }

    static SortedMap<String, String> map(String... namesAndValues) {
        SortedMap<String, String> map = new TreeMap<>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            map.put(namesAndValues[i], namesAndValues[i + 1]);
        }
        return map;
    }

    /** Makes so many items, and hands them over a hundred at a time. */
    static <T> void inBatches(int count, IntFunction<T> item, Consumer<List<T>> batch) {
        for (int first = 0; first < count; first += 100) {
            batch.accept(IntStream.range(first, Math.min(count, first + 100))
                    .mapToObj(item)
                    .toList());
        }
    }

    @Override
    public String toString() {
        return name;
    }
}
