package io.sluice.node.machine.assembly;

import io.sluice.node.command.CatalogCommand;
import io.sluice.node.command.Command;
import io.sluice.node.command.TabletCommand;
import io.sluice.node.machine.catalog.IdMaskRules;
import io.sluice.node.machine.catalog.MemberRules;
import io.sluice.node.machine.part.Inbox;
import io.sluice.node.machine.part.StoredEpochs;
import io.sluice.node.machine.part.StoredPlacement;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.DeliveryBatch;
import io.sluice.node.model.Downtimes;
import io.sluice.node.model.Epochs;
import io.sluice.node.model.Format;
import io.sluice.node.model.Limits;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.catalog.Membership;
import io.sluice.node.model.catalog.Placement;
import io.sluice.node.model.catalog.ReplicaSet;
import io.sluice.node.model.stream.ArchivedShard;
import io.sluice.node.model.stream.BatchPlan;
import io.sluice.node.model.stream.Pipe;
import io.sluice.node.model.stream.ShardLease;
import io.sluice.node.model.stream.ShardPlacement;
import io.sluice.node.model.stream.StreamDefinition;
import io.sluice.node.model.stream.StreamRevision;
import io.sluice.node.state.EmptyRow;
import io.sluice.node.state.Keys;
import io.sluice.node.state.Table;
import io.sluice.node.state.View;
import io.sluice.node.state.catalog.CatalogTables;
import io.sluice.node.state.catalog.ClusterRow;
import io.sluice.node.state.catalog.ResourceRow;
import io.sluice.node.state.journal.CursorRow;
import io.sluice.node.state.journal.JournalRow;
import io.sluice.node.state.journal.JournalTables;
import io.sluice.node.state.queue.QueueStateRow;
import io.sluice.node.state.queue.QueueTables;
import io.sluice.node.state.stream.HostedShardsRow;
import io.sluice.node.state.stream.StreamTables;
import io.sluice.node.state.tablet.InboxRow;
import io.sluice.node.state.tablet.OutboxChannelRow;
import io.sluice.node.state.tablet.RelocationTables;
import io.sluice.node.state.tablet.TabletTables;
import io.sluice.node.state.topic.TopicStateRow;
import io.sluice.node.state.topic.TopicTables;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Makes tablets fit together whose logs were cut at slightly different moments, for a new cluster. A message between
 * two tablets may end up in both, but not in neither.
 */
public final class TabletCuts {
    /** All that this class reads of data tablets. No step reads what it has written there. */
    public static final List<Table<?, ?>> TABLES = List.of(
            TabletTables.OUTBOX_CHANNELS,
            TabletTables.INBOX,
            RelocationTables.LAST,
            RelocationTables.RESIDENCES,
            RelocationTables.HAND_OVERS,
            JournalTables.JOURNALS,
            JournalTables.CURSORS,
            QueueTables.SETTINGS,
            QueueTables.STATES,
            TopicTables.STATES,
            StreamTables.HOSTED);

    private static final Keys.Only ONLY = new Keys.Only();

    /** Ids that are skipped, because the old cluster may have given them out after the cut. */
    private static final long IDS_SKIPPED = 1L << 24;

    private final List<? extends CutTablet> tablets;

    /** @param tablets by number, as many as the catalog knows */
    public TabletCuts(List<? extends CutTablet> tablets) {
        this.tablets = List.copyOf(tablets);
    }

    /** Number of tablets, including the catalog; 0 if the cluster was never formed. */
    public static int tabletCount(View catalog) {
        return catalog.get(CatalogTables.CLUSTER, ONLY)
                .map(ClusterRow::nextTablet)
                .orElse(0);
    }

    /** Its steps precede {@link #completeDelivery}. */
    public RelocationCuts relocations() {
        return new RelocationCuts(tablets);
    }

    /** Whether a command from after the cut of a tablet brings messages that their sender no longer has. */
    boolean isOwed(TabletId to, Command command) {
        boolean owed = false;
        if (command instanceof TabletCommand.Accept accept) {
            owed = accept.first() < channel(accept.from().value(), to.value()).first();
        } else if (command instanceof TabletCommand.Deliver piped
                && isStream(piped.batch().source())) {
            DeliveryBatch batch = piped.batch();
            Pipe.Cursor cursor = Pipe.Cursor.of(batch.targets().get(0).cursor());
            owed = lease(batch.source(), cursor)
                    .filter(lease -> batch.items().get(0).number() < cursor.firstItemOf(lease.next()))
                    .isPresent();
        } else if (command instanceof TabletCommand.Deliver deliver) {
            ResourceId source = deliver.batch().source();
            long first = journal(source)
                    .map(JournalRow::first)
                    .orElse(source.value() < cluster().nextResource() ? Long.MAX_VALUE : 0);

            long revision = tablets.stream()
                    .flatMap(tablet -> tablet.get(TopicTables.STATES, new Keys.OfResource(source)).stream())
                    .mapToLong(TopicStateRow::revision)
                    .max()
                    .orElse(Long.MAX_VALUE);
            // A replay that began after the cut brings old messages too.
            owed = deliver.batch().targets().stream().allMatch(target -> target.replay() < revision)
                    && deliver.batch().items().stream().anyMatch(item -> item.number() < first);
        }
        return owed;
    }

    /** The next outbox message that one tablet expects from another. */
    long nextInInbox(TabletId from, TabletId to) {
        return tablets.get(to.value())
                .get(TabletTables.INBOX, new Keys.OfNumber(from.value()))
                .map(InboxRow::next)
                .orElse(0L);
    }

    /** Takes a command from after the cut of a tablet, and applies it if it is owed. */
    public void completeDelivery(TabletId to, Command command) {
        if (isOwed(to, command)) {
            // At the cut a queue may be fuller than when it took these, and no sender would try again.
            tablets.get(to.value())
                    .apply(
                            command instanceof TabletCommand.Deliver deliver
                                    ? new TabletCommand.Deliver(deliver.batch().limitedFor(any -> false))
                                    : command);
        }
    }

    /**
     * Takes a command from after the cut of a tablet. If it settles messages as refused that are in the outbox at the
     * cut, returns one text for each, for {@link #rememberRefusal}.
     */
    public List<String> refusals(TabletId from, Command command) {
        if (!(command instanceof TabletCommand.Settle settle)) {
            return List.of();
        }
        return settle.refused().stream()
                .filter(sequence ->
                        sequence < channel(from.value(), settle.to().value()).next())
                .map(sequence -> from.value() + " " + settle.to().value() + " " + sequence)
                .toList();
    }

    /**
     * A receiver forgets a refusal once its sender has settled it. If the sender's cut is before that, it sends the
     * message again, and the receiver would answer that it has it. Follows {@link #completeDelivery}.
     */
    public void rememberRefusal(String refusal) {
        String[] words = refusal.split(" ", 3);
        Keys.OfNumber from = new Keys.OfNumber(Long.parseLong(words[0]));
        int to = Integer.parseInt(words[1]);
        long sequence = Long.parseLong(words[2]);
        if (to < tablets.size()) {
            tablets.get(to).write(tx -> Inbox.rememberRefusal(tx, from, sequence));
        }
    }

    /** Raises the format, and removes the resources that the catalog does not know. Precedes {@link #refound}. */
    public void dropUnnamed() {
        tablets.forEach(tablet -> tablet.apply(new TabletCommand.RaiseFormat(Format.NEWEST)));
        tablets.forEach(this::dropUnnamedOf);
    }

    /** Removes what only one side knows of, and gives the tablets to a new cluster. {@code sets} may be empty. */
    public void refound(String clusterId, String secret, Membership membership, List<ReplicaSet> sets) {
        for (int tablet = 0; tablet < tablets.size(); tablet++) {
            rewindReceivers(tablet);
        }
        relocations().endInCatalog();
        catalog().resources(CatalogTables.RESOURCES).forEach(this::checkRows);
        tablets.forEach(TabletCuts::skipRevisions);
        tablets.forEach(TabletCuts::forgetProgress);
        pauseOutsideCalls();
        ClusterRow old = cluster();
        catalog().write(tx -> {
            tx.put(
                    CatalogTables.CLUSTER,
                    ONLY,
                    new ClusterRow(
                            clusterId,
                            secret,
                            old.nextResource() + IDS_SKIPPED,
                            old.nextTablet(),
                            old.resources(),
                            old.nextBlock(),
                            old.blockFloor()));
            tx.put(CatalogTables.ORIGIN, ONLY, new Bytes(old.clusterId().getBytes(StandardCharsets.UTF_8)));
            // No node of the old cluster stays, even if its name does.
            StoredPlacement.put(tx, StoredPlacement.get(tx).withoutSets().withUnavailable(List.of()));
            MemberRules.store(tx, new Membership(0, List.of()));
            MemberRules.store(tx, membership);
        });
        if (!sets.isEmpty()) {
            Placement placement = catalog().read(StoredPlacement::get);
            for (ReplicaSet set : sets) {
                placement = placement.with(set);
            }
            catalog().apply(new CatalogCommand.SetPlacement(placement, 0));
        }
        ClusterRow cluster = cluster();
        catalog().write(tx -> IdMaskRules.maskNewResources(tx, cluster));
        tablets.forEach(tablet -> maskNewMessages(tablet, cluster));
    }

    /**
     * The last step: nothing has aged from the restore point until now, and sequence numbers go on in a new epoch.
     *
     * @param pointMillis the restore point; no tablet has a later entry
     */
    public void begin(long pointMillis, long nowMillis) {
        Downtimes downtimes = catalog().read(TabletTables::downtimes).and(pointMillis, nowMillis);
        long millis = downtimes.restoredMillis();
        for (CutTablet tablet : tablets) {
            for (Keys.OfResource queue : tablet.resources(QueueTables.STATES)) {
                long next = tablet.get(QueueTables.STATES, queue).orElseThrow().nextSequence();
                beginEpoch(queue, new Epochs.Start(0, next, millis));
            }
            for (Keys.OfResource topic : tablet.resources(TopicTables.STATES)) {
                beginEpoch(
                        topic,
                        new Epochs.Start(
                                0, journal(topic.resource()).orElseThrow().next(), millis));
            }
            tablet.apply(new TabletCommand.RaiseFormat(Format.NEWEST, downtimes));
        }
        catalog().resources(StreamTables.DEFINITIONS).forEach(stream -> beginEpochOfShards(stream, millis));
    }

    /** The old cluster may have made further shards too. */
    private void beginEpochOfShards(Keys.OfResource stream, long millis) {
        ResourceId id = stream.resource();
        int nextShard = 0;
        for (Keys.InResource key :
                catalog().keys(StreamTables.SHARDS, new Keys.InResource(id, 0), new Keys.InResource(id, -1L))) {
            ShardPlacement shard = catalog().get(StreamTables.SHARDS, key).orElseThrow();
            if (shard.closedMillis() == Long.MAX_VALUE) {
                beginEpoch(stream, new Epochs.Start(shard.index(), Math.max(1, shardEnd(id, shard.index())), millis));
            }
            nextShard = shard.index() + 1;
        }
        beginEpoch(stream, new Epochs.Start(nextShard, 0, millis));
    }

    private void beginEpoch(Keys.OfResource resource, Epochs.Start start) {
        catalog().write(tx -> StoredEpochs.add(tx, resource.resource(), start));
    }

    /** The old cluster may still run, and deliver the same items to the same endpoints, handlers and buckets. */
    private void pauseOutsideCalls() {
        catalog().write(tx -> tx.put(CatalogTables.RESTORE_PAUSE, ONLY, EmptyRow.MARK));
        for (Keys.TextIn key : catalog()
                .keys(
                        StreamTables.PIPES,
                        new Keys.TextIn(Keys.OfResource.FIRST.resource(), ""),
                        new Keys.TextIn(Keys.OfResource.END.resource(), ""))) {
            catalog()
                    .get(StreamTables.PIPES, key)
                    .filter(pipe -> pipe.target().leavesCluster() && !pipe.paused())
                    .ifPresent(pipe -> catalog()
                            .write(tx -> tx.put(StreamTables.PIPES, key, pipe.withState(true, Pipe.RESTORED))));
        }
    }

    /** The old cluster has given out the next sequences too. */
    private void maskNewMessages(CutTablet tablet, ClusterRow cluster) {
        for (Keys.OfResource queue : tablet.resources(QueueTables.STATES)) {
            QueueStateRow state = tablet.get(QueueTables.STATES, queue).orElseThrow();
            catalog().write(tx -> {
                IdMaskRules.maskNewMessages(tx, cluster, queue.resource(), 0, state.nextSequence());
                IdMaskRules.maskNewMessages(
                        tx,
                        cluster,
                        queue.resource(),
                        QueueTables.DELAYED_SPACE,
                        QueueTables.DELAYED_SPACE | state.nextDelayed());
            });
        }
        for (Keys.OfResource topic : tablet.resources(TopicTables.STATES)) {
            long next = journal(topic.resource()).orElseThrow().next();
            catalog().write(tx -> IdMaskRules.maskNewMessages(tx, cluster, topic.resource(), 0, next));
        }
    }

    /** Subscriptions and replays take their ids from the revision, and receivers may have cursors for later ones. */
    private static void skipRevisions(CutTablet tablet) {
        for (Keys.OfResource key : tablet.resources(TopicTables.STATES)) {
            TopicStateRow state = tablet.get(TopicTables.STATES, key).orElseThrow();
            tablet.write(tx -> tx.put(TopicTables.STATES, key, state.withRevision(state.revision() + IDS_SKIPPED)));
        }
    }

    /** Receivers may lack what a topic has delivered but not trimmed, so it must begin at the front of its journal. */
    private static void forgetProgress(CutTablet tablet) {
        tablet.write(tx -> tx.deleteRange(TopicTables.PROGRESS, Keys.OfResource.FIRST, Keys.OfResource.END));
    }

    private void dropUnnamedOf(CutTablet tablet) {
        Stream.of(QueueTables.SETTINGS, TopicTables.STATES, StreamTables.HOSTED)
                .flatMap(table -> tablet.resources(table).stream())
                .filter(key -> catalog().get(CatalogTables.RESOURCES, key).isEmpty())
                .forEach(key -> tablet.apply(new TabletCommand.DropResource(key.resource())));
    }

    /** A receiver that is ahead of its sender would take the sender's next messages for repeated ones. */
    private void rewindReceivers(int number) {
        CutTablet tablet = tablets.get(number);
        for (int from = 0; from < Limits.TABLETS_MAX; from++) {
            Keys.OfNumber key = new Keys.OfNumber(from);
            long next = channel(from, number).next();
            tablet.get(TabletTables.INBOX, key)
                    .filter(inbox -> inbox.next() > next)
                    .ifPresent(inbox -> tablet.write(tx -> tx.put(
                            TabletTables.INBOX,
                            key,
                            new InboxRow(
                                    next,
                                    inbox.refused().stream()
                                            .filter(sequence -> sequence < next)
                                            .toList()))));
        }
        for (Keys.InLine key : tablet.keys(
                JournalTables.CURSORS,
                new Keys.InLine(Keys.OfResource.FIRST.resource(), 0, 0),
                new Keys.InLine(Keys.OfResource.END.resource(), 0, 0))) {
            ResourceId source = new ResourceId(key.line());
            long next = isStream(source)
                    ? pipedEnd(source, Pipe.Cursor.of(key.number()))
                    : journal(source).map(JournalRow::next).orElse(0L);
            if (tablet.get(JournalTables.CURSORS, key).orElseThrow().next() > next) {
                tablet.write(tx -> tx.put(JournalTables.CURSORS, key, new CursorRow(next)));
            }
        }
    }

    /** Frees a name whose rows are gone, and has a stream's shards set up again if they differ from its definition. */
    private void checkRows(Keys.OfResource key) {
        ResourceRow row = catalog().get(CatalogTables.RESOURCES, key).orElseThrow();
        if (row.state() != ResourceRow.State.ACTIVE) {
            return;
        }
        CutTablet home = tablets.get(row.tablet().value());
        Optional<StreamDefinition> stream = catalog().get(StreamTables.DEFINITIONS, key);
        if (stream.isPresent()) {
            reopenShards(key, stream.get());
            rewindCheckpoints(key.resource());
        } else if (home.get(QueueTables.SETTINGS, key).isEmpty()
                && home.get(TopicTables.STATES, key).map(TopicStateRow::deleted).orElse(true)) {
            catalog().apply(new CatalogCommand.Retire(key.resource()));
        }
    }

    private void reopenShards(Keys.OfResource key, StreamDefinition stream) {
        StreamRevision revision = stream.revision();
        LongSummaryStatistics numbers = new LongSummaryStatistics();
        numbers.accept(revision.number());
        for (int number = 1; number < tablets.size(); number++) {
            Optional<HostedShardsRow> hosted = tablets.get(number).get(StreamTables.HOSTED, key);
            if (revision.tablets().contains(new TabletId(number))) {
                numbers.accept(hosted.map(HostedShardsRow::revision).orElse(0L));
            } else if (hosted.isPresent()) {
                tablets.get(number).apply(new TabletCommand.DropResource(key.resource()));
            }
        }
        if (numbers.getMin() != numbers.getMax()) {
            catalog()
                    .write(tx -> tx.put(
                            StreamTables.DEFINITIONS, key, stream.withRevision(revision.after(numbers.getMax()))));
        }
    }

    /** A checkpoint or a plan beyond the end of its shard would skip new records. */
    private void rewindCheckpoints(ResourceId stream) {
        for (Keys.InLine key :
                catalog().keys(StreamTables.LEASES, new Keys.InLine(stream, 0, 0), new Keys.InLine(stream, -1L, 0))) {
            ShardLease lease = catalog().get(StreamTables.LEASES, key).orElseThrow();
            long end = shardEnd(stream, lease.shard());
            if (lease.plan().map(BatchPlan::end).orElse(lease.next()) > end) {
                catalog()
                        .write(tx -> tx.put(
                                StreamTables.LEASES,
                                key,
                                lease.withNext(Math.min(lease.next(), end)).withPlan(Optional.empty())));
            }
        }
    }

    /** The id of a group that the catalog has not seen will be given again. */
    private long pipedEnd(ResourceId stream, Pipe.Cursor cursor) {
        long nextGroup = catalog()
                .get(StreamTables.DEFINITIONS, new Keys.OfResource(stream))
                .orElseThrow()
                .version();
        return cursor.group() < nextGroup ? cursor.firstItemOf(shardEnd(stream, cursor.shard())) : 0;
    }

    private long shardEnd(ResourceId stream, int shard) {
        Keys.InResource key = new Keys.InResource(stream, shard);
        return catalog()
                .get(StreamTables.SHARDS, key)
                .or(() -> catalog().get(StreamTables.ARCHIVED, key).map(ArchivedShard::shard))
                .flatMap(placed -> tablets.get(placed.tablet().value()).get(JournalTables.JOURNALS, key))
                .map(JournalRow::next)
                .orElse(0L);
    }

    private Optional<ShardLease> lease(ResourceId stream, Pipe.Cursor cursor) {
        return catalog()
                .get(StreamTables.LEASES, new Keys.InLine(stream, cursor.group(), cursor.shard()))
                .or(() -> catalog().read(view -> StreamTables.leaseSinceReset(view, stream, cursor)));
    }

    private boolean isStream(ResourceId resource) {
        return catalog()
                .get(StreamTables.DEFINITIONS, new Keys.OfResource(resource))
                .isPresent();
    }

    private OutboxChannelRow channel(int from, int to) {
        return from >= tablets.size()
                ? OutboxChannelRow.EMPTY
                : tablets.get(from)
                        .get(TabletTables.OUTBOX_CHANNELS, new Keys.OfNumber(to))
                        .orElse(OutboxChannelRow.EMPTY);
    }

    /** The journal of a topic; empty if the topic does not exist. */
    private Optional<JournalRow> journal(ResourceId topic) {
        return tablets.stream()
                .filter(tablet -> tablet.get(TopicTables.STATES, new Keys.OfResource(topic))
                        .isPresent())
                .findFirst()
                .map(tablet -> tablet.get(JournalTables.JOURNALS, new Keys.InResource(topic, 0))
                        .orElse(new JournalRow(1, 1, 0, Long.MAX_VALUE)));
    }

    private ClusterRow cluster() {
        return catalog().get(CatalogTables.CLUSTER, ONLY).orElseThrow();
    }

    private CutTablet catalog() {
        return tablets.get(0);
    }
}
