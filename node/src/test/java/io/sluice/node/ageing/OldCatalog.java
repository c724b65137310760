package io.sluice.node.ageing;

import static io.sluice.node.ageing.OldState.inBatches;
import static io.sluice.node.ageing.OldState.map;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.node.ageing.OldState.Event;
import io.sluice.node.command.CatalogCommand;
import io.sluice.node.command.CatalogQuery;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.command.Command;
import io.sluice.node.command.ConsumerCommand;
import io.sluice.node.command.ConsumerQuery;
import io.sluice.node.command.Entry;
import io.sluice.node.command.ItemCommand;
import io.sluice.node.command.ItemQuery;
import io.sluice.node.command.OutboxMessage;
import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.Reply;
import io.sluice.node.command.StreamCommand;
import io.sluice.node.command.StreamQuery;
import io.sluice.node.command.StreamReply;
import io.sluice.node.command.TabletCommand;
import io.sluice.node.machine.part.StoredPlacement;
import io.sluice.node.machine.quota.StoredAccounts;
import io.sluice.node.model.Limits;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.PeerId;
import io.sluice.node.model.RequestId;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.catalog.Placement;
import io.sluice.node.model.catalog.ReplicaSet;
import io.sluice.node.model.item.Item;
import io.sluice.node.model.item.ItemAction;
import io.sluice.node.model.item.ItemTable;
import io.sluice.node.model.item.ItemWrite;
import io.sluice.node.model.item.TableSettings;
import io.sluice.node.model.quota.AccountState;
import io.sluice.node.model.quota.Quota;
import io.sluice.node.model.stream.ArchivedShard;
import io.sluice.node.model.stream.GroupMember;
import io.sluice.node.model.stream.ShardPlacement;
import io.sluice.node.state.Keys;
import io.sluice.node.state.TableId;
import io.sluice.node.state.catalog.CatalogTables;
import io.sluice.node.state.stream.StreamTables;
import java.math.BigInteger;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.ObjIntConsumer;

/** What piles up in the catalog, in item tables, and in any tablet that answers calls. */
final class OldCatalog {
    private static final NodeId NODE = new NodeId("n1");
    private static final TabletId DATA = new TabletId(1);

    /** The first resource of a cluster. */
    private static final ResourceId FIRST = new ResourceId(1);

    private static final String ITEMS = "account/items";

    private OldCatalog() {}

    static List<OldState> all() {
        return List.of(
                replies("kept replies", OldCatalog::fillReplies),
                replies("replies that came with a queue", OldCatalog::inheritReplies),
                new OldState(
                        "resources and deleted names",
                        OldCatalog::fillResources,
                        List.of(
                                new Event("two weeks pass", tablet -> {
                                    tablet.pass(AgeingTablet.TWO_WEEKS);
                                    tablet.apply(new CatalogCommand.Unblock());
                                }),
                                new Event("their tablet is abandoned", OldCatalog::abandon)),
                        List.of(
                                new CatalogQuery.ListNames(ResourceKind.QUEUE, "account", "", "", 100),
                                new CatalogQuery.ListSources(FIRST, "", 100),
                                new CatalogQuery.DescribeCluster())),
                accounts(),
                new OldState(
                        "streams whose shards are not counted",
                        OldCatalog::fillUncountedStreams,
                        List.of(new Event("they are counted after an upgrade", OldCatalog::countShards)),
                        List.of(new CatalogQuery.GetUsage("", 100, "", 100))),
                new OldState(
                        "shards and consumer groups",
                        OldCatalog::fillStream,
                        List.of(
                                Event.of(
                                        "a member joins",
                                        new ConsumerCommand.Join(FIRST, "g0", new GroupMember(1, "m", 1))),
                                Event.of("a shorter retention", new StreamCommand.ChangeRetention(FIRST, 24, false)),
                                new Event("the shards are halved", tablet -> {
                                    var stream =
                                            (StreamReply.Described) tablet.ask(new StreamQuery.Describe(FIRST, true));
                                    tablet.apply(new StreamCommand.Scale(
                                            FIRST, stream.shards().size() / 2));
                                }),
                                Event.of("a deletion", new TabletCommand.DropResource(FIRST), TableId.SHARD_LEASES)),
                        List.of(new ConsumerQuery.Describe(FIRST, "g0"), new ConsumerQuery.ListGroups(FIRST)),
                        true),
                new OldState(
                        "many streams, and archived shards of one",
                        OldCatalog::fillStreams,
                        List.of(Event.of("a deletion", new TabletCommand.DropResource(FIRST), TableId.ARCHIVED_SHARDS)),
                        List.of(new StreamQuery.Describe(FIRST, true), new StreamQuery.Archived(FIRST, 0, 100))),
                new OldState(
                        "items with a time to live",
                        OldCatalog::fillItems,
                        List.of(
                                Event.twoWeeks(),
                                Event.of("a deletion", new ItemCommand.DeleteTable(ITEMS), TableId.ITEMS)),
                        List.of(
                                new ItemQuery.FindExpired(""),
                                new ItemQuery.Scan(ITEMS, Item.NONE, List.of(), 0, 1, Integer.MAX_VALUE))));
    }

    private static OldState replies(String name, ObjIntConsumer<AgeingTablet> fill) {
        Event twoWeeks = new Event(
                "two weeks pass",
                tablet -> {
                    tablet.pass(AgeingTablet.TWO_WEEKS);
                    tablet.apply(new TabletCommand.NoOp());
                },
                TableId.REPLIES,
                TableId.EXECUTED_REQUESTS,
                TableId.INHERITED_REQUESTS);
        return new OldState(name, fill, List.of(twoWeeks, OldQueues.RELOCATION), List.of());
    }

    private static OldState accounts() {
        return new OldState(
                "accounts",
                OldCatalog::fillAccounts,
                List.of(
                        Event.of("a default quota", new CatalogCommand.SetQuota(AccountState.DEFAULT, Quota.UNSET)),
                        new Event("their resources are counted after an upgrade", OldCatalog::countAnew)),
                List.of(new CatalogQuery.ListAccounts("", 100), new CatalogQuery.GetUsage("", 100, "", 100)));
    }

    /** The second half of the calls pushes the replies of the first half out of the window, one by one. */
    private static void fillReplies(AgeingTablet tablet, int size) {
        OldQueues.create(tablet, OldQueues.QUEUE);
        Command command = new QueueCommand.Untag(OldQueues.QUEUE, List.of());
        for (int call = 0; call < 2 * size; call++) {
            tablet.pass(Duration.ofMillis(call == size ? Limits.REPLY_KEPT_MILLIS - size + 2 : 1));
            tablet.applyItems(List.of(new Entry.Item(new RequestId(1, call + 1L), command)));
        }
    }

    private static void inheritReplies(AgeingTablet tablet, int size) {
        try (AgeingTablet source = tablet.neighbour()) {
            fillReplies(source, 2 * size); // so that the smaller state fills a part
            new Relocator(source, tablet, OldQueues.QUEUE, 1).run();
        }
    }

    /** All queues send their dead letters to the first, and every other one is deleted. */
    private static void fillResources(AgeingTablet tablet, int size) {
        form(tablet);
        for (int number = 0; number < size; number++) {
            ResourceId queue = reserve(tablet, ResourceKind.QUEUE, "q" + number);
            tablet.applyTogether(List.of(
                    new CatalogCommand.Activate(queue),
                    new TabletCommand.Accept(DATA, number + 1L, List.of(new OutboxMessage.Link(queue, FIRST))),
                    number % 2 == 0 ? new TabletCommand.NoOp() : new CatalogCommand.Retire(queue)));
        }
    }

    private static void fillAccounts(AgeingTablet tablet, int size) {
        form(tablet);
        inBatches(
                size,
                number -> new CatalogCommand.Reserve(
                        new ResourceName(ResourceKind.QUEUE, "%012d".formatted(number), "q")),
                tablet::applyTogether);
    }

    private static void countAnew(AgeingTablet tablet) {
        long accounts = tablet.rowCounts().getOrDefault(TableId.ACCOUNTS, 0L);
        tablet.store().write(tx -> {
            tx.deleteRange(CatalogTables.ACCOUNTS, new Keys.Text(""), new Keys.Text(":"));
            tx.delete(CatalogTables.COUNTED_RESOURCES, new Keys.Only());
            return true;
        });
        while (!((CatalogReply.Accounts) tablet.ask(new CatalogQuery.ListAccounts("", 0))).counted()) {
            tablet.apply(new CatalogCommand.CountResources());
        }
        assertThat(tablet.rowCounts()).containsEntry(TableId.ACCOUNTS, accounts);
    }

    private static void fillUncountedStreams(AgeingTablet tablet, int size) {
        form(tablet);
        inBatches(
                size,
                number ->
                        new CatalogCommand.Reserve(new ResourceName(ResourceKind.STREAM, "111111111111", "s" + number)),
                tablet::applyTogether);
        inBatches(
                size,
                number -> new StreamCommand.Define(new ResourceId(number + 1L), 2, map(), map()),
                tablet::applyTogether);
        tablet.store().write(tx -> {
            tx.deleteRange(CatalogTables.COUNTED_SHARDS, Keys.OfResource.FIRST, Keys.OfResource.END);
            tx.delete(CatalogTables.COUNTED_STREAMS, new Keys.Only());
            StoredAccounts.change(tx, "111111111111", account -> account.plus(0, -account.shards()));
            return true;
        });
    }

    private static void countShards(AgeingTablet tablet) {
        var list = new CatalogQuery.ListAccounts("", 1);
        while (!((CatalogReply.Accounts) tablet.ask(list)).counted()) {
            tablet.apply(new CatalogCommand.CountResources());
        }
        AccountState account =
                ((CatalogReply.Accounts) tablet.ask(list)).accounts().getFirst();
        assertThat(account.shards()).isEqualTo(2 * account.resources());
    }

    private static void abandon(AgeingTablet tablet) {
        ReplicaSet set = ReplicaSet.founding(DATA, List.of(new PeerId(NODE, "")));
        tablet.apply(new CatalogCommand.SetPlacement(Placement.INITIAL.with(set), 0));
        long epoch = tablet.store().read(StoredPlacement::get).epoch();

        Reply reply = tablet.apply(new CatalogCommand.AbandonTablet(epoch, set));
        while (reply instanceof CatalogReply.Abandoning rest) {
            assertThat(tablet.store().read(StoredPlacement::get).generation(DATA))
                    .isZero();
            reply = tablet.apply(new CatalogCommand.AbandonTablet(epoch, set, rest.next()));
        }

        assertThat(tablet.store().read(StoredPlacement::get).generation(DATA)).isOne();
        assertThat(tablet.rowCounts().get(TableId.RETIRED))
                .isEqualTo(tablet.rowCounts().get(TableId.RESOURCES));
    }

    private static void fillStream(AgeingTablet tablet, int size) {
        form(tablet);
        reserve(tablet, ResourceKind.STREAM, "s");
        tablet.apply(new StreamCommand.Define(FIRST, size / 15, map(), map()));
        tablet.apply(new StreamCommand.Confirm(FIRST, 1));
        for (int number = 0; number < size / 500; number++) {
            tablet.apply(new ConsumerCommand.Create(FIRST, "g" + number, List.of()));
        }
    }

    /** The rules archive only beyond 10,000 shards, so those rows are written directly. */
    private static void fillStreams(AgeingTablet tablet, int size) {
        form(tablet);
        for (int number = 0; number < size / 10; number++) {
            ResourceId stream = reserve(tablet, ResourceKind.STREAM, "s" + number);
            tablet.apply(new StreamCommand.Define(stream, 1, map(), map()));
        }
        tablet.store().write(tx -> {
            for (int index = 1; index <= size; index++) {
                var shard = ShardPlacement.open(index, DATA, BigInteger.ZERO, BigInteger.ONE, List.of(), 0);
                tx.put(StreamTables.ARCHIVED, new Keys.InResource(FIRST, index), new ArchivedShard(shard, List.of()));
            }
            return true;
        });
    }

    private static void fillItems(AgeingTablet tablet, int size) {
        tablet.apply(new ItemCommand.DefineTable(
                ITEMS,
                Optional.of(new ItemTable("id", List.of(), false, 0, 0, 0)),
                new TableSettings(map(TableSettings.EXPIRY_ATTRIBUTE, "until")),
                List.of(),
                List.of(),
                List.of(),
                Optional.empty()));
        String until = Item.NUMBER + (tablet.nowMillis() / 1000 + 3_600);
        String text = Item.STRING + "x".repeat(1_000);
        inBatches(
                size / 2,
                number -> new ItemWrite(
                        ITEMS,
                        ItemAction.PUT,
                        new Item(map("id", Item.STRING + number, "until", until, "text", text)),
                        List.of(),
                        Item.NONE,
                        Item.NONE),
                writes -> tablet.apply(new ItemCommand.Write(writes, false)));
    }

    private static void form(AgeingTablet tablet) {
        tablet.apply(new CatalogCommand.Form("cluster", "secret", List.of(NODE), 1));
        tablet.apply(new CatalogCommand.ConfirmReplica(DATA, NODE));
    }

    private static ResourceId reserve(AgeingTablet tablet, ResourceKind kind, String name) {
        var reserve = new CatalogCommand.Reserve(new ResourceName(kind, "account", name));
        return ((CatalogReply.Placed) tablet.apply(reserve)).resource();
    }
}
