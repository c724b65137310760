package io.sluice.node.golden;

import io.sluice.node.command.Command;
import io.sluice.node.command.Entry;
import io.sluice.node.command.Query;
import io.sluice.node.command.Reply;
import io.sluice.node.command.codec.EntryCodec;
import io.sluice.node.fixture.AllRows;
import io.sluice.node.fixture.BoundedWork;
import io.sluice.node.fixture.MemoryStore;
import io.sluice.node.machine.ApplyResult;
import io.sluice.node.machine.Effect;
import io.sluice.node.machine.Machine;
import io.sluice.node.machine.PayloadFilter;
import io.sluice.node.machine.assembly.Machines;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.Format;
import io.sluice.node.model.Invariant;
import io.sluice.node.model.RequestId;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.queue.browse.BrowseFilter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * One replica on which a script is played. Lines of one step that carry commands are one log entry. A script can name
 * another first format in its first line: {@code begin format=1}.
 */
final class Stage {
    /** Log times are far from zero, as they are in life. */
    static final long BEGIN_MILLIS = 1_700_000_000_000L;

    private final MemoryStore store = new MemoryStore();
    private final SortedMap<String, ResourceId> queues = new TreeMap<>();
    private final SortedMap<ResourceId, String> names = new TreeMap<>();
    private final Actions actions = new Actions(this::queue);
    private final Results results = new Results(BEGIN_MILLIS, this::name);
    private int firstFormat;
    private Machine machine;
    private long index;

    Stage(int firstFormat) {
        this.firstFormat = firstFormat;
        open();
    }

    private void open() {
        machine = Machines.create(Stage::filter, firstFormat);
        store.read(view -> {
            machine.open(view);
            return true;
        });
    }

    List<String> play(List<String> lines) {
        List<String> result = new ArrayList<>();
        List<Entry.Item> items = new ArrayList<>();
        long millis = BEGIN_MILLIS;
        boolean repeats = false;
        for (String line : lines) {
            String[] parts = line.startsWith("at ") ? line.substring(3).split(" ", 2) : new String[] {"0s", line};
            long atMillis = BEGIN_MILLIS + ScriptLine.duration(parts[0]);
            ScriptLine scriptLine = ScriptLine.of(parts[1]);
            if (!control(scriptLine, result) && !asked(scriptLine, atMillis, result)) {
                millis = items.isEmpty() ? atMillis : millis;
                repeats |= scriptLine.has("repeat");
                addItems(scriptLine, items);
            }
        }
        if (!items.isEmpty()) {
            apply(new Entry(millis, items), repeats, result);
        }
        return result;
    }

    private boolean control(ScriptLine scriptLine, List<String> result) {
        switch (scriptLine.verb()) {
            case "begin" -> {
                Invariant.check(index == 0, "a script names its format before anything else");
                firstFormat = scriptLine.number("format", Format.NEWEST);
                open();
                result.add("format " + machine.format());
            }
            case "restart" -> {
                open();
                result.add("restarted");
            }
            case "format" -> result.add("format " + machine.format());
            case "skip" -> {
                store.write(tx -> {
                    machine.skip(tx, 1, ++index);
                    return true;
                });
                result.add("applied " + store.read(machine::applied).index());
            }
            case "rows" -> store.read(AllRows::counts).forEach((table, count) -> result.add(table + " " + count));
            case "stored" -> result.add(store.read(view -> RowActions.stored(scriptLine, view)));
            case "fill-backlog" ->
                store.write(tx -> {
                    RowActions.fillBacklog(scriptLine, queue("t"), tx);
                    return result.add("filled");
                });
            case "fill-keys", "fill-outbox" ->
                store.write(tx -> {
                    RowActions.fill(scriptLine, this::queue, tx);
                    return result.add("filled");
                });
            case "levels", "hints" ->
                store.read(view -> {
                    machine.hints(view, BEGIN_MILLIS, hint -> {
                        if (hint instanceof Effect.Level || scriptLine.verb().equals("hints")) {
                            result.add(results.of(hint));
                        }
                    });
                    return true;
                });
            default -> {
                return false;
            }
        }
        return true;
    }

    private boolean asked(ScriptLine scriptLine, long atMillis, List<String> result) {
        Optional<Query> query = actions.query(scriptLine);
        query.ifPresent(one -> {
            Reply reply = store.read(view -> machine.query(view, one, atMillis));
            result.addAll(results.show(reply).lines().toList());
        });
        return query.isPresent();
    }

    private void addItems(ScriptLine scriptLine, List<Entry.Item> items) {
        int request = scriptLine.number("request", 0);
        Command command = actions.command(scriptLine);
        for (int i = 0; i < scriptLine.number("repeat", 1); i++) {
            RequestId id = request == 0
                    ? RequestId.NONE
                    : new RequestId(1, (long) request + i, 0, scriptLine.has("generated"));
            items.add(new Entry.Item(scriptLine.has("undo") ? id.undo() : id, command));
        }
    }

    private void apply(Entry entry, boolean repeats, List<String> result) {
        Entry decoded = EntryCodec.decode(new Bytes(EntryCodec.encode(entry)));
        ApplyResult applyResult = store.write(tx -> BoundedWork.apply(machine, tx, 1, ++index, decoded));
        if (repeats) {
            result.add(applyResult.replies().size() + " replies, the last:");
        }
        for (int i = repeats ? decoded.items().size() - 1 : 0;
                i < decoded.items().size();
                i++) {
            Command command = decoded.items().get(i).command();
            Reply reply = applyResult.replies().get(i);
            Reply filled = store.read(view -> machine.fill(view, command, reply));
            result.addAll(results.show(filled).lines().toList());
        }
        applyResult.effects().forEach(effect -> result.add(results.of(effect)));
    }

    /** Expressions of scripts are parts of bodies; "?" is one that fails, "!" one that makes no sense. */
    private static Optional<PayloadFilter> filter(BrowseFilter filter) {
        String part = filter.expression();
        return part.equals("!")
                ? Optional.empty()
                : Optional.of((message, nowMillis) -> part.equals("?")
                        ? PayloadFilter.Verdict.FAILED
                        : ScriptLine.text(message.payload()).contains(part)
                                ? PayloadFilter.Verdict.MATCHED
                                : PayloadFilter.Verdict.NOT_MATCHED);
    }

    private ResourceId queue(String name) {
        return queues.computeIfAbsent(name, unused -> {
            ResourceId id = new ResourceId(queues.size() + 1L);
            names.put(id, name);
            return id;
        });
    }

    private String name(ResourceId resource) {
        return Optional.ofNullable(names.get(resource)).orElseGet(resource::toString);
    }
}
