package io.sluice.node.leader.stream.tier;

import com.google.common.collect.AbstractIterator;
import com.google.common.collect.Iterables;
import io.sluice.node.cluster.routing.Router;
import io.sluice.node.command.CatalogQuery;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.command.Command;
import io.sluice.node.command.Query;
import io.sluice.node.command.Reply;
import io.sluice.node.command.StreamQuery;
import io.sluice.node.command.StreamReply;
import io.sluice.node.model.RequestId;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.stream.LocatedBlock;
import io.sluice.node.model.stream.TierBlock;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Reads and changes the rows of the blocks of all tablets, at their leaders. All methods block. */
public record ClusterBlocks(Router router) {
    private static final long CALL_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** A position among the blocks of the cluster. */
    public record Cursor(int tablet, long stream, int shard, long number) {
        public static final Cursor FIRST = new Cursor(1, 0, 0, 0);

        private static final Pattern TEXT = Pattern.compile("(\\d{1,4})-(\\d{1,18})-(\\d{1,9})-(\\d{1,18})");

        /** The inverse of {@link #text}; the empty text is the first position. */
        public static Optional<Cursor> parse(String text) {
            Matcher parts = TEXT.matcher(text.isEmpty() ? FIRST.text() : text);
            return parts.matches()
                    ? Optional.of(new Cursor(
                            Integer.parseInt(parts.group(1)),
                            Long.parseLong(parts.group(2)),
                            Integer.parseInt(parts.group(3)),
                            Long.parseLong(parts.group(4))))
                    : Optional.empty();
        }

        public String text() {
            return tablet + "-" + stream + "-" + shard + "-" + number;
        }
    }

    /** The unexpired blocks of one object; at least one. */
    public record StoredObject(TabletId tablet, ResourceId stream, int shard, List<TierBlock> blocks) {
        public String key() {
            return blocks.get(0).object();
        }

        public Cursor cursor() {
            return new Cursor(
                    tablet.value(), stream.value(), shard, blocks.get(0).first());
        }

        public long bytes() {
            return blocks.stream().mapToLong(TierBlock::size).sum();
        }
    }

    public Iterable<StoredObject> from(Cursor start) {
        return from(start, List.of());
    }

    /** The objects from a position on, without those of some tablets. Reads page by page. */
    public Iterable<StoredObject> from(Cursor start, List<TabletId> skipped) {

        return Iterables.concat(IntStream.range(start.tablet, tabletCount())
                .mapToObj(TabletId::new)
                .filter(tablet -> !skipped.contains(tablet))
                .<Iterable<StoredObject>>map(tablet ->
                        () -> new TabletObjects(tablet, tablet.value() == start.tablet ? start : Cursor.FIRST))
                .toList());
    }

    private int tabletCount() {
        return ((CatalogReply.Cluster) query(TabletId.CATALOG, new CatalogQuery.DescribeCluster()))
                .tablets()
                .size();
    }

    /** The cluster that this one was restored from; empty if none is known. */
    String origin() {
        return ((CatalogReply.Origin) query(TabletId.CATALOG, new CatalogQuery.GetOrigin())).clusterId();
    }

    boolean isInUse(StoredObject object) {
        Iterator<StoredObject> now = from(object.cursor()).iterator();
        return now.hasNext() && now.next().key().equals(object.key());
    }

    public String nameOf(ResourceId stream) {
        return ((CatalogReply.Names) query(TabletId.CATALOG, new CatalogQuery.GetName(stream)))
                .names().stream().map(ResourceName::name).findFirst().orElse("(deleted)");
    }

    /** With a request id, because a plan that ran again after its commit would delete an object that is in use. */
    Reply execute(TabletId tablet, Command command) {
        RequestId id = new RequestId(
                ThreadLocalRandom.current().nextLong(),
                ThreadLocalRandom.current().nextLong(),
                0,
                true);
        return router.execute(tablet, id, command, System.nanoTime() + CALL_NANOS, OptionalLong.empty())
                .join();
    }

    private Reply query(TabletId tablet, Query query) {
        return router.query(tablet, query, System.nanoTime() + CALL_NANOS).join();
    }

    private final class TabletObjects extends AbstractIterator<StoredObject> {
        private final TabletId tablet;
        private final Deque<LocatedBlock> page = new ArrayDeque<>();
        private StreamQuery.Blocks next;

        TabletObjects(TabletId tablet, Cursor start) {
            this.tablet = tablet;
            this.next = new StreamQuery.Blocks(new ResourceId(start.stream), start.shard, start.number, false);
        }

        @Override
        protected @Nullable StoredObject computeNext() {
            if (!hasBlock()) {
                return endOfData();
            }
            LocatedBlock first = page.getFirst();
            List<TierBlock> blocks = new ArrayList<>();
            while (hasBlock()
                    && page.getFirst().block().object().equals(first.block().object())) {
                blocks.add(page.removeFirst().block());
            }
            return new StoredObject(tablet, first.stream(), first.shard(), blocks);
        }

        private boolean hasBlock() {
            if (page.isEmpty() && page.addAll(((StreamReply.Blocks) query(tablet, next)).blocks())) {
                LocatedBlock last = page.getLast();
                next = new StreamQuery.Blocks(
                        last.stream(), last.shard(), last.block().next(), false);
            }
            return !page.isEmpty();
        }
    }
}
