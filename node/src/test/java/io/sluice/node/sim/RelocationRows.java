package io.sluice.node.sim;

import com.google.common.primitives.Longs;
import io.sluice.node.command.OutboxMessage;
import io.sluice.node.command.QueueQuery;
import io.sluice.node.command.Reply;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.Limits;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.TabletId;
import io.sluice.node.state.AllRows;
import io.sluice.node.state.Keys;
import io.sluice.node.state.Table;
import io.sluice.node.state.View;
import io.sluice.node.state.journal.JournalTables;
import io.sluice.node.state.queue.QueueTables;
import io.sluice.node.state.queue.ScheduleTables;
import io.sluice.node.state.tablet.InboxRow;
import io.sluice.node.state.tablet.TabletTables;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Where the messages of a tablet are after an entry, also those of a partial copy.
 *
 * @param queues those with settings
 * @param served those that answer queries
 * @param stored the messages and schedules of queues, in the order of their sequences
 * @param sent the messages in its outbox
 * @param published the messages in the journal of its topic
 */
record RelocationRows(
        Set<ResourceId> queues,
        Set<ResourceId> served,
        List<Place> stored,
        List<Sent> sent,
        Map<Long, InboxRow> inbox,
        Set<Integer> published) {

    private static final Pattern NUMBER = Pattern.compile("\"n\":(\\d+)");
    private static final int HEAD_BYTES = 40;
    private static final Keys.InResource FIRST = new Keys.InResource(new ResourceId(0), 0);
    private static final Keys.InResource END = new Keys.InResource(new ResourceId(-1), 0);

    /** A message in a queue, or on its way to another. A schedule has the sequence 0. */
    record Place(int message, ResourceId from, ResourceId to, long sequence) {
        boolean isOnItsWay() {
            return !from.equals(to);
        }
    }

    record Sent(TabletId channel, Place place) {}

    static RelocationRows of(RelocationTablet tablet) {
        var rows = new RelocationRows(
                new TreeSet<>(),
                new TreeSet<>(),
                new ArrayList<>(),
                new ArrayList<>(),
                new TreeMap<>(),
                new TreeSet<>());
        tablet.read(rows::read);
        rows.queues.stream()
                .filter(queue -> tablet.ask(new QueueQuery.ListTags(queue)) instanceof Reply.Tags)
                .forEach(rows.served::add);
        return rows;
    }

    private boolean read(View view) {
        view.scan(
                QueueTables.SETTINGS,
                Keys.OfResource.FIRST,
                Keys.OfResource.END,
                (key, row) -> queues.add(key.resource()));
        view.scan(QueueTables.MESSAGES, FIRST, END, (key, row) -> store(row.payload(), key.resource(), key.number()));
        view.scan(ScheduleTables.MESSAGES, FIRST, END, (key, row) -> store(row.payload(), key.resource(), 0));
        view.scan(
                TabletTables.OUTBOX,
                new Keys.InTablet(TabletId.CATALOG, 0),
                new Keys.InTablet(new TabletId(Limits.TABLETS_MAX), 0),
                (key, row) -> !(row.message() instanceof OutboxMessage.Routed message)
                        || sent.add(new Sent(
                                key.tablet(),
                                new Place(number(payload(message)), message.from(), message.to(), key.number()))));
        view.scan(
                TabletTables.INBOX,
                new Keys.OfNumber(0),
                new Keys.OfNumber(-1),
                (key, row) -> inbox.put(key.value(), row) == null);
        view.scan(
                JournalTables.BATCHES,
                new Keys.InLine(FIRST.resource(), 0, 0),
                new Keys.InLine(END.resource(), 0, 0),
                (key, row) -> published.add(number(row.records())));
        return true;
    }

    private static Bytes payload(OutboxMessage.Routed routed) {
        return switch (routed) {
            case OutboxMessage.Message message -> message.snapshot().payload();
            case OutboxMessage.OfOutput sent -> sent.output().payload();
        };
    }

    private boolean store(Bytes payload, ResourceId queue, long sequence) {
        return stored.add(new Place(number(payload), queue, queue, sequence));
    }

    boolean took(TabletId from, long sequence) {
        InboxRow row = inbox.getOrDefault((long) from.value(), InboxRow.EMPTY);
        return sequence < row.next() && !row.refused().contains(sequence);
    }

    /** A body that tells its number, and the subscriber that wants it. */
    static byte[] body(int number, String queue, int paddingBytes) {
        return ("{\"n\":" + number + ",\"to\":\"" + queue + "\"}" + " ".repeat(paddingBytes))
                .getBytes(StandardCharsets.UTF_8);
    }

    static int number(Bytes payload) {
        Matcher found = NUMBER.matcher(
                new String(payload.array(), 0, Math.min(HEAD_BYTES, payload.size()), StandardCharsets.ISO_8859_1));
        Rule.Q2_NO_INVENTION.holds(found.find(), "a message has no number");
        return Integer.parseInt(found.group(1));
    }

    /** Every row of a queue in some tables: its table, its key and a checksum. */
    static Set<String> ofQueue(RelocationTablet tablet, List<Table<?, ?>> tables, ResourceId queue) {
        Set<String> rows = new TreeSet<>();
        tablet.read(view -> AllRows.visit(
                view,
                tables,
                (table, key, row) -> Longs.fromByteArray(key) != queue.value()
                        || rows.add(table + " " + HexFormat.of().formatHex(key) + " " + Arrays.hashCode(row))));
        return rows;
    }
}
