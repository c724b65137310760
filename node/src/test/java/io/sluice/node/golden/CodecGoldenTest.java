package io.sluice.node.golden;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.node.command.Command;
import io.sluice.node.command.Entry;
import io.sluice.node.command.OutboxMessage;
import io.sluice.node.command.Query;
import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.command.TabletCommand;
import io.sluice.node.command.codec.EntryCodec;
import io.sluice.node.command.codec.QueryCodec;
import io.sluice.node.command.codec.ReplyCodec;
import io.sluice.node.machine.assembly.Machines;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.RequestId;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.queue.GroupChange;
import io.sluice.node.model.queue.browse.MoveState;
import io.sluice.node.state.Table;
import io.sluice.node.state.catalog.CatalogTables;
import io.sluice.node.state.catalog.ResourceRow;
import io.sluice.node.state.queue.MessageStateRow;
import io.sluice.node.state.queue.MoveRow;
import io.sluice.node.state.queue.QueueTables;
import io.sluice.node.state.tablet.OutboxRow;
import io.sluice.node.state.tablet.TabletTables;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What is on log and disk stays readable for ever: a changed byte of any command, reply, key or row shows here. */
final class CodecGoldenTest {
    private static final int ROUNDS = 200;
    private static final RequestId REQUEST = new RequestId(0x1122334455667788L, 0x99aabbccddeeff00L);

    @Test
    void commandsKeepTheirBytes() {
        StringBuilder text = new StringBuilder();
        for (Class<?> type : Records.family(Command.class)) {
            Command command = (Command) new Records(RandomValues.counting()).of(type);
            add(text, command, EntryCodec.encodeItem(REQUEST, command));
        }
        for (Class<?> type : Records.family(GroupChange.class)) {
            GroupChange change = (GroupChange) new Records(RandomValues.counting()).of(type);
            Command command = new QueueCommand.ChangeGroups(new ResourceId(7), change);
            add(text, command, EntryCodec.encodeItem(REQUEST, command));
        }
        Entry entry = new Entry(1, List.of(new Entry.Item(REQUEST, new TabletCommand.NoOp())));
        add(text, entry, EntryCodec.encode(entry));

        Golden.check(Golden.resources().resolve("codec/commands.txt"), text.toString());
    }

    /** Nodes of two releases send these to each other during an upgrade. */
    @Test
    void queriesKeepTheirBytes() {
        StringBuilder text = new StringBuilder();
        for (Class<?> type : Records.family(Query.class)) {
            Query query = (Query) new Records(RandomValues.counting()).of(type);
            add(text, query, QueryCodec.encode(query).toByteArray());
        }
        Golden.check(Golden.resources().resolve("codec/queries.txt"), text.toString());
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void queriesSurviveTheirCodec(long seed) {
        Records records = new Records(RandomValues.random(new Random(seed)));
        List<Class<?>> types = Records.family(Query.class);
        for (int i = 0; i < ROUNDS; i++) {
            for (Class<?> type : types) {
                Query query = (Query) records.of(type);
                assertThat(QueryCodec.decode(QueryCodec.encode(query))).isEqualTo(query);
            }
        }
    }

    @Test
    void repliesKeepTheirBytes() {
        StringBuilder text = new StringBuilder();
        for (Class<?> type : Records.family(Reply.class)) {
            Reply reply = (Reply) new Records(RandomValues.counting()).of(type);
            add(text, reply, ReplyCodec.encode(reply));
        }
        for (RejectionCode code : RejectionCode.values()) {
            Reply reply = new Reply.Rejected(code, "");
            add(text, reply, ReplyCodec.encode(reply));
        }

        Golden.check(Golden.resources().resolve("codec/replies.txt"), text.toString());
    }

    @Test
    void rowsKeepTheirBytes() {
        StringBuilder text = new StringBuilder();
        for (TableTypes.Typed<?, ?> typed : TableTypes.all()) {
            text.append(typed.table().id())
                    .append(' ')
                    .append(typed.table().id().number())
                    .append('\n');
            addRow(text, typed);
        }
        for (MessageStateRow.State state : MessageStateRow.State.values()) {
            MessageStateRow row = new MessageStateRow(state, 0, 0, 0, 0);
            add(text, row, QueueTables.MESSAGE_STATES.rows().encode(row));
        }
        for (MoveState state : MoveState.values()) {
            MoveRow row = new MoveRow(
                    state,
                    new MoveRow.Terms(Optional.empty(), 0, 0, 0, Optional.empty(), false),
                    new MoveRow.Progress(0, 0, 0, List.of()),
                    "",
                    Optional.empty());
            add(text, row, QueueTables.MOVES.rows().encode(row));
        }
        for (Class<?> type : Records.family(OutboxMessage.class)) {
            OutboxRow row = new OutboxRow((OutboxMessage) new Records(RandomValues.counting()).of(type));
            add(text, row, TabletTables.OUTBOX.rows().encode(row));
        }
        for (ResourceRow.State state : ResourceRow.State.values()) {
            ResourceName name = new ResourceName(ResourceKind.QUEUE, "", "");
            ResourceRow row = new ResourceRow(name, TabletId.CATALOG, state);
            add(text, row, CatalogTables.RESOURCES.rows().encode(row));
        }

        for (ResourceKind kind : ResourceKind.values()) {
            ResourceRow row =
                    new ResourceRow(new ResourceName(kind, "", ""), TabletId.CATALOG, ResourceRow.State.ACTIVE);
            add(text, kind, CatalogTables.RESOURCES.rows().encode(row));
        }
        Golden.check(Golden.resources().resolve("codec/rows.txt"), text.toString());
        assertThat(TableTypes.all().stream().<Table<?, ?>>map(TableTypes.Typed::table))
                .containsExactlyElementsOf(Machines.TABLES);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void commandsSurviveTheirCodec(long seed) {
        Records records = new Records(RandomValues.random(new Random(seed)));
        List<Class<?>> types = Records.family(Command.class);
        for (int i = 0; i < ROUNDS; i++) {
            for (Class<?> type : types) {
                Entry.Item item = new Entry.Item(records.of(RequestId.class), (Command) records.of(type));
                byte[] bytes = EntryCodec.encodeItem(item.requestId(), item.command());
                assertThat(EntryCodec.decodeItem(bytes)).isEqualTo(item);
            }
            Entry entry = records.of(Entry.class);
            assertThat(EntryCodec.decode(new Bytes(EntryCodec.encode(entry)))).isEqualTo(entry);
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void repliesSurviveTheirCodec(long seed) {
        Records records = new Records(RandomValues.random(new Random(seed)));
        List<Class<?>> types = Records.family(Reply.class);
        for (int i = 0; i < ROUNDS; i++) {
            for (Class<?> type : types) {
                Reply reply = (Reply) records.of(type);
                assertThat(ReplyCodec.decode(ReplyCodec.encode(reply))).isEqualTo(reply);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void rowsSurviveTheirCodecAndKeysKeepTheirOrder(long seed) {
        Records records = new Records(RandomValues.random(new Random(seed)));
        for (int i = 0; i < ROUNDS; i++) {
            TableTypes.all().forEach(typed -> survives(typed, records));
        }
    }

    private static <K extends Comparable<K>, V> void survives(TableTypes.Typed<K, V> typed, Records records) {
        Table<K, V> table = typed.table();
        K one = records.of(typed.key());
        K other = records.of(typed.key());
        V row = records.of(typed.row());
        byte[] oneBytes = table.keys().encode(one);
        assertThat(table.keys().decode(oneBytes)).isEqualTo(one);
        assertThat(table.rows().decode(table.rows().encode(row))).isEqualTo(row);
        assertThat(Integer.signum(Arrays.compareUnsigned(oneBytes, table.keys().encode(other))))
                .isEqualTo(Integer.signum(one.compareTo(other)));
    }

    private static <K extends Comparable<K>, V> void addRow(StringBuilder text, TableTypes.Typed<K, V> typed) {
        K key = new Records(RandomValues.counting()).of(typed.key());
        V row = new Records(RandomValues.counting()).of(typed.row());
        add(text, key, typed.table().keys().encode(key));
        add(text, row, typed.table().rows().encode(row));
    }

    /** Long lines of hex are broken, for people read the diffs. */
    private static void add(StringBuilder text, Object value, byte[] bytes) {
        List<String> words = List.of(value.toString().split("(?<=,) "));
        String line = "";
        for (String word : words) {
            if (line.length() + word.length() > 100) {
                text.append(line).append('\n');
                line = "   ";
            }
            line += (line.isEmpty() ? "" : " ") + word;
        }
        text.append(line).append('\n');
        String hex = HexFormat.of().formatHex(bytes);
        if (hex.isEmpty()) {
            text.append("  no bytes\n");
        }
        for (int i = 0; i < hex.length(); i += 100) {
            text.append("  ").append(hex, i, Math.min(i + 100, hex.length())).append('\n');
        }
    }
}
