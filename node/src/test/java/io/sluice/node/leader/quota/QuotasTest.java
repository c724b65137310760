package io.sluice.node.leader.quota;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.sluice.node.cluster.peer.ForwardedCommand;
import io.sluice.node.cluster.routing.CatalogCache;
import io.sluice.node.cluster.routing.LocalTablets;
import io.sluice.node.command.CatalogCommand;
import io.sluice.node.command.CatalogQuery;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.command.Command;
import io.sluice.node.command.Query;
import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.QueueReply;
import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.command.TopicCommand;
import io.sluice.node.leader.OneTablet;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.Limits;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.RequestId;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.queue.Outgoing;
import io.sluice.node.model.quota.AccountState;
import io.sluice.node.model.quota.AccountUsage;
import io.sluice.node.model.quota.QueueLimits;
import io.sluice.node.model.quota.Quota;
import io.sluice.node.model.quota.ResourceUsage;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The quotas of accounts, with the real rules of a catalog and two data tablets. */
final class QuotasTest implements ClusterReader {
    private static final String FLOODING = "111111111111";
    private static final String QUIET = "222222222222";
    private static final NodeId NODE = new NodeId("n1");
    private static final OptionalLong UNSET = OptionalLong.empty();

    private final List<OneTablet> tablets = List.of(new OneTablet(), new OneTablet(), new OneTablet());
    private final OneTablet catalog = tablets.get(0);
    private final CatalogCache cache = new CatalogCache(catalog);
    private final Set<TabletId> silent = new HashSet<>();
    private final Refusals refusals = Refusals.of(new SimpleMeterRegistry());
    private long clockMillis;
    private UsageDuty duty = new UsageDuty(this, () -> clockMillis, Runnable::run, Limits.TABLETS_MAX);

    QuotasTest() {
        catalog.ear = effect -> cache.invalidate(List.of());
        catalog.apply(new CatalogCommand.Form("cluster", "secret", List.of(NODE), 2));
        dataTablets().forEach(tablet -> catalog.apply(new CatalogCommand.ConfirmReplica(tablet, NODE)));
    }

    @Test
    void anAccountAtItsBytesIsRefusedAloneUntilItIsWellBelowThem() {
        setBytes(FLOODING, 10_000);
        CatalogReply.Placed large = createQueue(FLOODING, "large");
        CatalogReply.Placed small = createQueue(FLOODING, "small");
        CatalogReply.Placed quiet = createQueue(QUIET, "q");
        send(large, 9_500);
        send(small, 499);
        round();
        assertThat(send(small, 1)).isInstanceOf(QueueReply.Sent.class);
        round();

        assertThat(send(small, 1)).extracting(QuotasTest::code).isEqualTo(RejectionCode.BYTES_QUOTA_REACHED);
        assertThat(send(quiet, 20_000)).isInstanceOf(QueueReply.Sent.class);
        assertThat(call(small, new QueueCommand.Send(small.resource(), messages(1), false, true)))
                .as("a dead letter")
                .isInstanceOf(QueueReply.Sent.class);
        assertThat(call(small, new TopicCommand.Publish(small.resource(), List.of(), true)))
                .as("an event of a bucket reaches the rules, which find no topic")
                .extracting(QuotasTest::code)
                .isEqualTo(RejectionCode.RESOURCE_MISSING);
        assertThat(refusals.bytes().count()).isOne();

        call(small, new QueueCommand.Purge(small.resource(), true));
        round();
        assertThat(send(small, 1)).as("at 95 %").isInstanceOf(Reply.Rejected.class);
        call(large, new QueueCommand.Purge(large.resource(), true));
        round();
        assertThat(send(small, 1)).isInstanceOf(QueueReply.Sent.class);
    }

    @Test
    void aRelocatingQueueThatIsMetOnBothTabletsCountsOnce() {
        setBytes(FLOODING, 10_000);
        CatalogReply.Placed queue = createQueue(FLOODING, "q");
        TabletId target = new TabletId(3 - queue.tablet().value());
        catalog.apply(
                new CatalogCommand.BeginRelocation(queue.resource(), false, Optional.of(target), OptionalLong.of(0)));
        OneTablet copy = tablets.get(target.value());
        copy.apply(new QueueCommand.Create(queue.resource(), "q", new TreeMap<>(), new TreeMap<>()));
        copy.apply(new QueueCommand.Send(queue.resource(), messages(6_000)));
        send(queue, 6_000);

        round();

        assertThat(send(queue, 1)).isInstanceOf(QueueReply.Sent.class);
    }

    @Test
    void aDeposedLeaderRefusesNothingThatItsSuccessorMayHaveStored() {
        CatalogReply.Placed queue = createQueue(FLOODING, "q");
        send(queue, 2_000);
        setBytes(FLOODING, 1_000);
        round();

        tablets.get(queue.tablet().value()).depose(true);

        assertThatThrownBy(() -> send(queue, 1)).hasMessageContaining("deposed");
    }

    @Test
    void theDefaultHoldsUnlessAnAccountHasItsOwnAndAHigherQuotaHelpsAtOnce() {
        CatalogReply.Placed queue = createQueue(FLOODING, "q");
        send(queue, 2_000);
        setBytes(AccountState.DEFAULT, 1_000);
        round();
        assertThat(send(queue, 1)).isInstanceOf(Reply.Rejected.class);

        setBytes(FLOODING, 0);

        assertThat(send(queue, 1)).isInstanceOf(QueueReply.Sent.class);
        round();
        assertThat(usage().accounts())
                .singleElement()
                .extracting(one -> one.account().reachedBytes())
                .isEqualTo(0L);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSilentTabletCountsForAMinuteAndThenBlocksNobody(boolean leaderChanges) {
        setBytes(FLOODING, 1_000);
        CatalogReply.Placed lost = createQueue(FLOODING, "lost");
        CatalogReply.Placed other = createQueue(FLOODING, "other");
        send(lost, 2_000);
        round();
        silent.add(lost.tablet());
        if (leaderChanges) {
            duty = new UsageDuty(this, () -> clockMillis, Runnable::run, Limits.TABLETS_MAX);
        }

        round();
        assertThat(send(other, 1)).isInstanceOf(Reply.Rejected.class);
        assertThat(usage().incomplete()).isTrue();
        clockMillis += UsageSurvey.SILENCE_MILLIS;
        round();
        assertThat(send(other, 1)).isInstanceOf(QueueReply.Sent.class);
    }

    @Test
    void theNumberOfResourcesIsExact() {
        catalog.apply(new CatalogCommand.SetQuota(FLOODING, new Quota(UNSET, OptionalLong.of(2), UNSET, UNSET, UNSET)));
        CatalogReply.Placed first = createQueue(FLOODING, "first");
        assertThat(reserve(ResourceKind.TOPIC, FLOODING, "second")).isInstanceOf(CatalogReply.Placed.class);

        assertThat(reserve(ResourceKind.STREAM, FLOODING, "third"))
                .extracting(QuotasTest::code)
                .isEqualTo(RejectionCode.RESOURCES_QUOTA_REACHED);
        assertThat(reserve(ResourceKind.QUEUE, FLOODING, "first"))
                .as("it exists")
                .isInstanceOf(CatalogReply.Placed.class);
        assertThat(reserve(ResourceKind.QUEUE, QUIET, "third")).isInstanceOf(CatalogReply.Placed.class);
        catalog.apply(new CatalogCommand.Retire(first.resource()));
        assertThat(reserve(ResourceKind.STREAM, FLOODING, "third")).isInstanceOf(CatalogReply.Placed.class);
    }

    @Test
    void onlyANewQueueIsToldTheDefaultLimits() {
        createQueue(FLOODING, "old");
        catalog.apply(new CatalogCommand.SetQuota(
                AccountState.DEFAULT, new Quota(UNSET, UNSET, UNSET, OptionalLong.of(9), OptionalLong.of(7))));
        catalog.apply(new CatalogCommand.SetQuota(FLOODING, new Quota(UNSET, UNSET, UNSET, OptionalLong.of(0), UNSET)));

        assertThat(((CatalogReply.Placed) reserve(ResourceKind.QUEUE, FLOODING, "new")).defaultLimits())
                .isEqualTo(new QueueLimits(7, 0));
        assertThat(((CatalogReply.Placed) reserve(ResourceKind.QUEUE, FLOODING, "old")).defaultLimits())
                .isEqualTo(QueueLimits.NONE);
    }

    @Test
    void theLargestOfManyResourcesAndAccountsAreListedWithAgeAndGrowth() {
        int accounts = 2 * UsageSurvey.LARGEST_MAX + 500;
        setBytes(AccountState.DEFAULT, 50_000);
        for (int number = 0; number < accounts; number++) {
            send(createQueue("%012d".formatted(number), "small"), 1);
        }
        CatalogReply.Placed large = createQueue(FLOODING, "large");
        send(large, 30_000);
        round();
        send(large, 30_000);
        clockMillis += 25_000;
        round();

        CatalogReply.Usage usage = usage();
        assertThat(usage.resources().get(0))
                .extracting(
                        one -> one.name().name(),
                        one -> one.size().bytes(),
                        one -> one.size().oldestMillis(),
                        ResourceUsage::growthBytesPerMinute)
                .containsExactly("large", 60_000L, catalog.nowMillis(), 60_000L);
        assertThat(usage.accounts())
                .hasSize(10)
                .allMatch(one -> one.bytes() == 128 && one.account().resources() == 1);
        assertThat(send(large, 1)).as("the last of all accounts").isInstanceOf(Reply.Rejected.class);
    }

    private void round() {
        clockMillis += 5_000;
        duty.round(new UsageDuty.Observer() {
            @Override
            public void largest(List<ResourceUsage> resources) {}

            @Override
            public void account(AccountUsage account) {}
        });
    }

    private CatalogReply.Usage usage() {
        return (CatalogReply.Usage) guard(TabletId.CATALOG)
                .query(TabletId.CATALOG, new CatalogQuery.GetUsage("", 10, "", 10))
                .join();
    }

    private void setBytes(String account, long bytes) {
        catalog.apply(
                new CatalogCommand.SetQuota(account, new Quota(OptionalLong.of(bytes), UNSET, UNSET, UNSET, UNSET)));
    }

    private Reply reserve(ResourceKind kind, String account, String name) {
        return catalog.apply(new CatalogCommand.Reserve(new ResourceName(kind, account, name)));
    }

    private CatalogReply.Placed createQueue(String account, String name) {
        CatalogReply.Placed placed = (CatalogReply.Placed) reserve(ResourceKind.QUEUE, account, name);
        call(placed, new QueueCommand.Create(placed.resource(), name, new TreeMap<>(), new TreeMap<>()));
        catalog.apply(new CatalogCommand.Activate(placed.resource()));
        return placed;
    }

    private Reply send(CatalogReply.Placed queue, int bytes) {
        return call(queue, new QueueCommand.Send(queue.resource(), messages(bytes)));
    }

    private static List<Outgoing> messages(int bytes) {
        return List.of(new Outgoing(new Bytes(new byte[bytes]), bytes, OptionalLong.empty()));
    }

    private Reply call(CatalogReply.Placed resource, Command command) {
        return guard(resource.tablet())
                .execute(
                        resource.tablet(),
                        new ForwardedCommand(RequestId.NONE, command, Bytes.EMPTY, 0, OptionalLong.empty()))
                .join();
    }

    private QuotaGuard guard(TabletId tablet) {
        return new QuotaGuard(new Leader(), tablets.get(tablet.value()), cache.accounts()::ownerOf, duty, refusals);
    }

    private static RejectionCode code(Reply reply) {
        return ((Reply.Rejected) reply).code();
    }

    @Override
    public boolean isInCharge() {
        return true;
    }

    @Override
    public List<TabletId> dataTablets() {
        return List.of(new TabletId(1), new TabletId(2));
    }

    @Override
    public Optional<Reply> query(TabletId tablet, Query query) {
        return silent.contains(tablet)
                ? Optional.empty()
                : Optional.of(tablets.get(tablet.value()).ask(query));
    }

    @Override
    public void executeInCatalog(Command command) {
        catalog.apply(command);
    }

    private final class Leader implements LocalTablets {
        @Override
        public boolean leads(TabletId tablet) {
            return true;
        }

        @Override
        public CompletableFuture<Reply> execute(TabletId tablet, ForwardedCommand call) {
            return CompletableFuture.completedFuture(tablets.get(tablet.value()).apply(call.command()));
        }

        @Override
        public CompletableFuture<Reply> query(TabletId tablet, Query query) {
            return tablets.get(tablet.value()).query(tablet, query);
        }
    }
}
