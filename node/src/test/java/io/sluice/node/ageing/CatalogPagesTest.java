package io.sluice.node.ageing;

import static io.sluice.node.ageing.OldState.inBatches;
import static io.sluice.node.ageing.OldState.map;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.node.command.CatalogCommand;
import io.sluice.node.command.CatalogQuery;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.command.ConsumerCommand;
import io.sluice.node.command.ConsumerQuery;
import io.sluice.node.command.ConsumerReply;
import io.sluice.node.command.StreamCommand;
import io.sluice.node.command.StreamQuery;
import io.sluice.node.command.StreamReply;
import io.sluice.node.edge.resource.CatalogPages;
import io.sluice.node.machine.assembly.Machines;
import io.sluice.node.model.Limits;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.TabletId;
import io.sluice.node.storage.StoreEngine;
import io.sluice.node.storage.rocks.StoreConfig;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Listings and counts of the catalog take several small queries, and miss nothing. */
final class CatalogPagesTest {

    private static final String ACCOUNT = "account";
    private static final int PAGE = Limits.PAGE_MAX;

    private final StoreEngine engine = new StoreEngine(StoreConfig.defaults());
    private final AgeingTablet catalog;

    CatalogPagesTest(@TempDir Path directory) {
        catalog = new AgeingTablet(engine, directory, Machines.create());
    }

    @BeforeEach
    void form() {
        NodeId node = new NodeId("n1");
        catalog.apply(new CatalogCommand.Form("cluster", "secret", List.of(node), 1));
        catalog.apply(new CatalogCommand.ConfirmReplica(new TabletId(1), node));
    }

    @AfterEach
    void close() {
        catalog.close();
        engine.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aPageIsFullHoweverManyDeletedNamesLieBetween(boolean repliesComeLater) {
        createQueuesAndDeleteAllBut(4 * PAGE, List.of(0, PAGE + 1, PAGE + 2, 3 * PAGE));
        CatalogPages pages = pages(repliesComeLater ? ForkJoinPool.commonPool() : Runnable::run);

        assertThat(pages.names(list("", 2)).join()).isEqualTo(names(true, 0, PAGE + 1));
        assertThat(pages.names(list("", 3)).join()).isEqualTo(names(true, 0, PAGE + 1, PAGE + 2));
        assertThat(pages.names(list(queue(PAGE + 1).name(), 2)).join()).isEqualTo(names(false, PAGE + 2, 3 * PAGE));
        assertThat(catalog.largestQuery().rows()).isLessThan(PAGE + 20);
    }

    @Test
    void aNodeThatCannotResumeGetsAWholePage() {
        createQueuesAndDeleteAllBut(2 * PAGE, List.of(PAGE + 1));

        assertThat(catalog.ask(new CatalogQuery.ListNames(ResourceKind.QUEUE, ACCOUNT, "", "", 1, 0)))
                .isEqualTo(names(false, PAGE + 1));
    }

    @Test
    void shardsAreCountedInPages() {
        defineStreams(3 * PAGE);

        assertThat(pages(Runnable::run).streamCounts(ACCOUNT).join())
                .isEqualTo(new CatalogPages.StreamCounts(3 * PAGE / 2, 0));
        assertThat(catalog.largestQuery().rows()).isLessThan(2 * PAGE + 20);
        assertThat(catalog.ask(new StreamQuery.Inventory(ACCOUNT, 0, 0)))
                .as("for a node that cannot resume")
                .isEqualTo(new StreamReply.Inventory(3 * PAGE / 2, List.of(), 0));
    }

    @Test
    void streamsWithConsumerGroupsAreListedInPages() {
        int streams = 250;
        defineStreams(streams);
        inBatches(streams, number -> new StreamCommand.Confirm(id(number), 1), catalog::applyTogether);
        inBatches(
                4 * streams,
                number -> new ConsumerCommand.Create(id(number / 4), "g" + number, List.of()),
                catalog::applyTogether);

        List<Long> listed = new ArrayList<>();
        for (List<ResourceId> page = streamsAfter(0); !page.isEmpty(); ) {
            page.forEach(stream -> listed.add(stream.value()));
            page = streamsAfter(listed.get(listed.size() - 1));
        }

        assertThat(listed).isEqualTo(LongStream.rangeClosed(1, streams).boxed().toList());
        assertThat(catalog.largestQuery().rows()).isLessThan(streams);
    }

    private List<ResourceId> streamsAfter(long stream) {
        return ((ConsumerReply.Streams) catalog.ask(new ConsumerQuery.ListStreams(stream))).streams();
    }

    /** Each has one shard, and every other one belongs to another account. */
    private void defineStreams(int count) {
        inBatches(
                count,
                number -> new CatalogCommand.Reserve(
                        new ResourceName(ResourceKind.STREAM, number % 2 == 0 ? ACCOUNT : "other", "s" + number)),
                catalog::applyTogether);
        inBatches(count, number -> new StreamCommand.Define(id(number), 1, map(), map()), catalog::applyTogether);
    }

    private void createQueuesAndDeleteAllBut(int count, List<Integer> kept) {
        inBatches(count, number -> new CatalogCommand.Reserve(queue(number)), catalog::applyTogether);
        inBatches(count, number -> new CatalogCommand.Activate(id(number)), catalog::applyTogether);
        inBatches(
                count,
                number -> kept.contains(number)
                        ? new CatalogCommand.Activate(id(number))
                        : new CatalogCommand.Retire(id(number)),
                catalog::applyTogether);
    }

    private CatalogPages pages(Executor replying) {
        return new CatalogPages(query -> CompletableFuture.supplyAsync(() -> catalog.ask(query), replying));
    }

    private static CatalogQuery.ListNames list(String after, int namesMax) {
        return new CatalogQuery.ListNames(ResourceKind.QUEUE, ACCOUNT, "q", after, namesMax);
    }

    private static CatalogReply.Names names(boolean more, Integer... numbers) {
        return new CatalogReply.Names(
                List.of(numbers).stream().map(CatalogPagesTest::queue).toList(), more);
    }

    private static ResourceName queue(int number) {
        return new ResourceName(ResourceKind.QUEUE, ACCOUNT, "q%05d".formatted(number));
    }

    private static ResourceId id(int number) {
        return new ResourceId(number + 1L);
    }
}
