package io.sluice.client.cli.account;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.api.v1.AccountQuota;
import io.sluice.api.v1.AccountUsage;
import io.sluice.api.v1.ListAccountsResponse;
import io.sluice.api.v1.ListLargestResourcesResponse;
import io.sluice.api.v1.ResourceUsage;
import org.junit.jupiter.api.Test;

final class UsageViewsTest {
    private static final String ACCOUNT = "111122223333";

    @Test
    void theLargestResourcesSayWhatTheirFiguresLeaveOut() {
        ResourceUsage.Builder queue = ResourceUsage.newBuilder()
                .setKind("queue")
                .setAccount(ACCOUNT)
                .setName("orders")
                .setBytes((10L << 30) - 1)
                .setMessages(500)
                .setMessagesWithoutSize(7)
                .setAgeMillis(3 * 86_400_000)
                .setGrowthBytesPerSecond(1536)
                .setMaximumBytes(10L << 30)
                .setMaximumMessages(1000);
        ResourceUsage.Builder stream = ResourceUsage.newBuilder()
                .setKind("stream")
                .setAccount(ACCOUNT)
                .setName("clicks")
                .setBytes(300)
                .setMessages(2)
                .setGrowthBytesPerSecond(-20.4);
        var listed = ListLargestResourcesResponse.newBuilder()
                .addResources(queue)
                .addResources(stream)
                .setIncomplete(true);

        assertThat(new LargestView(listed.build()).text()).isEqualTo("""
                KIND    ACCOUNT       NAME    SIZE     MESSAGES  OLDEST  GROWTH      LIMIT
                queue   111122223333  orders  10 GiB+  500       3 d     +1.5 KiB/s  10 GiB (99 %), 1000 messages (50 %)
                stream  111122223333  clicks  300 B    2         -       -20 B/s     none

                + leaves out 7 messages from before the upgrade that began to count sizes
                incomplete: a tablet did not answer, or resources beyond the cluster's 10,000 largest are left out""");
    }

    @Test
    void anEmptyListMayBeIncompleteToo() {
        var listed = ListLargestResourcesResponse.newBuilder();

        assertThat(new LargestView(listed.build()).text()).isEqualTo("none");
        assertThat(new LargestView(listed.setIncomplete(true).build()).text()).contains("incomplete");
    }

    @Test
    void anAccountStandsBesideTheQuotaThatAppliesToIt() {
        AccountQuota byDefault = AccountQuota.newBuilder()
                .setResources(500)
                .setPipes(200)
                .setDedicatedTablets(0)
                .setQueueBytes(20L << 30)
                .build();
        AccountUsage.Builder account = AccountUsage.newBuilder()
                .setAccount(ACCOUNT)
                .setBytes(3L << 29)
                .setResources(400)
                .setPipes(3)
                .setShards(12)
                .setOverQuota(true)
                .setEffectiveQuota(byDefault.toBuilder().setBytes(1L << 30).setQueueBytes(0));
        var listed = ListAccountsResponse.newBuilder()
                .addAccounts(account)
                .setDefaultQuota(byDefault)
                .setEffectiveDefaultQuota(byDefault)
                .setIncomplete(true);

        assertThat(new AccountsView(listed.build()).text().replaceAll("  +", " | "))
                .isEqualTo("""
                ACCOUNT | SIZE | QUOTA | RESOURCES | QUOTA | LONG POLLS | QUEUE BYTES | QUEUE MESSAGES | PIPES | \
                SHARDS | DEDICATED
                111122223333 | 1.5 GiB | 1 GiB (150 %) | 400 | 500 (80 %) | none | none | none | 3 of 200 | 12 | 0 of 0
                default | - | none | - | 500 | none | 20 GiB | none | 200 | none | 0

                111122223333 is over its quota, so its writes are refused; see: sluice largest --account 111122223333
                incomplete: a tablet did not answer, so sizes may be too low or old""");
    }
}
