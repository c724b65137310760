package io.sluice.cluster.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.api.v1.AccountQuota;
import io.sluice.api.v1.StreamServiceGrpc;
import io.sluice.client.AccessCredentials;
import io.sluice.client.AccountClient;
import io.sluice.client.OutgoingMessage;
import io.sluice.client.PipeClient;
import io.sluice.client.QueueSender;
import io.sluice.client.SluiceClient;
import io.sluice.client.SluiceException;
import io.sluice.client.cli.Main;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterExtension;
import io.sluice.cluster.harness.Endpoint;
import io.sluice.cluster.harness.JsonApi;
import io.sluice.cluster.harness.SharedCluster;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Sizes, limits and quotas in the command line and in resource files. Each test has an account of its own. */
@Tag("tools")
@Timeout(120)
final class QuotaVerbsTest {
    @RegisterExtension
    static final ClusterExtension CLUSTER = ClusterExtension.shared(SharedCluster.WITH_KEYS);

    private static final List<String> ADMINISTRATOR = List.of("*", "sluice:*");

    private final Cluster cluster = CLUSTER.get();

    private record Ended(int code, String out, String err) {}

    @AfterEach
    void removeQuotas() {
        try (SluiceClient root = AccessKeys.client(cluster, AccessKeys.ROOT)) {
            root.accounts().setQuota(AccountClient.DEFAULT, AccountQuota.getDefaultInstance());
            root.accounts().list().getAccountsList().stream()
                    .filter(account -> account.getAccount().startsWith("8181"))
                    .forEach(account ->
                            root.accounts().setQuota(account.getAccount(), AccountQuota.getDefaultInstance()));
        }
    }

    @Test
    void settingAQuotaChangesOnlyWhatIsGiven() throws IOException {
        run(AccessKeys.ROOT, "account set default --long-polls 40000 --resources 9000");
        run(AccessKeys.ROOT, "account set 818100000001 --bytes 200G --long-polls 5 --queue-messages 7");
        run(AccessKeys.ROOT, "account set 818100000001 --resources none --long-polls default");

        JsonNode listed = json(AccessKeys.ROOT, "account list");

        assertThat(listed.get("default_quota")).hasToString("{\"resources\":9000,\"long_polls\":40000}");
        assertThat(listed.get("accounts"))
                .filteredOn(account -> account.get("account").asText().equals("818100000001"))
                .map(account -> account.get("quota").toString())
                .containsExactly("{\"bytes\":214748364800,\"resources\":0,\"queue_messages\":7}");
        assertThat(run(AccessKeys.ROOT, "account list"))
                .containsPattern("818100000001 +0 B +200 GiB \\(0 %\\) +0 +none +40000 +none +7");
    }

    @Test
    void eachKindShowsItsSizeAndTheLargestComesFirst() throws IOException {
        AccessCredentials key = key("818100000002", ADMINISTRATOR);
        run(key, "queue create small -a MaximumBytes=1M");
        run(key, "send small " + "x".repeat(2_000));
        run(key, "topic create medium -a ArchivePolicy={\"MessageRetentionPeriod\":1}");
        run(key, "topic publish medium " + "x".repeat(20_000));
        run(key, "stream create large --shards 2");
        run(key, "stream put large " + "x".repeat(200_000));

        assertThat(json(key, "queue describe small")
                        .at("/attributes/ApproximateNumberOfBytes")
                        .asLong())
                .isBetween(2_000L, 3_000L);
        assertThat(json(key, "topic describe medium").path("stored_bytes").asLong())
                .isBetween(20_000L, 50_000L);
        assertThat(json(key, "stream describe large").path("stored_bytes").asLong())
                .isBetween(200_000L, 201_000L);
        assertThat(run(key, "topic describe medium")).contains("StoredBytes").endsWith("\n0 undelivered\n");
        await().atMost(Cluster.HEALTHY_WITHIN)
                .untilAsserted(() -> assertThat(json(AccessKeys.ROOT, "largest --account 818100000002")
                                .findValuesAsText("name"))
                        .containsExactly("large", "medium", "small"));
        assertThat(run(key, "largest --account 818100000002"))
                .containsPattern("queue +818100000002 +small .* 1 MiB \\(0 %\\)");
        assertThat(json(key, "largest --limit 1").get("resources")).hasSize(1);
    }

    @Test
    void aFullQueueFailsEachSendUntilItsLimitIsLifted() {
        AccessCredentials key = key("818100000003", List.of("*"));
        run(key, "queue create full -a MaximumMessages=1");
        run(key, "send full first");

        Ended refused = attempt(key, "send full second");

        assertThat(refused.code()).isEqualTo(1);
        assertThat(refused.err()).contains("OverLimit", "make room");
        try (SluiceClient client = AccessKeys.client(cluster, key);
                QueueSender sender = QueueSender.open(client.queues(), "full", QueueSender.Limits.defaults())) {
            assertThatThrownBy(sender.send(OutgoingMessage.of("second"))::join)
                    .cause()
                    .isInstanceOfSatisfying(
                            SluiceException.Rejected.class,
                            cause -> assertThat(cause.code()).isEqualTo("OverLimit"));
            assertThatThrownBy(() -> sender.flush(Duration.ofMinutes(1))).isInstanceOf(SluiceException.Rejected.class);
            run(key, "queue set full MaximumMessages=none");
            sender.send(OutgoingMessage.of("second")).join();
        }
    }

    @Test
    void aQueueKeepsTheLimitThatTheFilesQuotaGaveIt(@TempDir Path folder) throws IOException {
        AccessCredentials key = key("818100000004", ADMINISTRATOR);
        String queues =
                "queues: {plain: , own: {attributes: {MaximumBytes: 1G}}, free: {attributes: {MaximumBytes: none}}}\n";
        Path file =
                Files.writeString(folder.resolve("all.yaml"), queues + "accounts: {818100000004: {queueBytes: 20G}}");
        Path withoutQuota = Files.writeString(folder.resolve("queues.yaml"), queues);

        assertThat(run(key, "apply " + file)).startsWith("change quota 818100000004: queueBytes\ncreate queue plain");

        Ended unchanged = new Ended(0, "nothing to change\n", "");
        assertThat(attempt(key, "apply " + file)).isEqualTo(unchanged);
        assertThat(attempt(key("818100000004", List.of("*")), "apply " + withoutQuota))
                .isEqualTo(unchanged);
        assertThat(List.of(maximumBytes(key, "plain"), maximumBytes(key, "own"), maximumBytes(key, "free")))
                .containsExactly(20L << 30, 1L << 30, 0L);
        run(key, "queue set plain MaximumBytes=5");
        assertThat(attempt(key, "apply " + file).err()).contains("plain: keeps its MaximumBytes");
    }

    @Test
    void anExportBringsBackQuotasAndAQueueThatIsOlderThanThey(@TempDir Path folder) throws IOException {
        AccessCredentials key = key("818100000005", ADMINISTRATOR);
        run(key, "queue create older");
        run(key, "account set default --long-polls 40000");
        run(key, "account set 818100000005 --bytes 1.5T --resources none --queue-bytes 1000001");
        run(key, "account set 818100000005 --pipes none --shards 7 --dedicated-tablets 0");
        run(key, "queue create newer");
        String exported = run(key, "export");
        Path file = Files.writeString(folder.resolve("exported.yaml"), exported);
        assertThat(exported)
                .contains("bytes: 1536G", "resources: none", "longPolls: 40000", "MaximumBytes: 1000001")
                .contains("pipes: none", "shards: 7", "dedicatedTablets: 0");
        assertThat(run(key, "apply " + file)).isEqualTo("nothing to change\n");

        // Another account stands in for another cluster.
        removeQuotas();
        AccessCredentials other = key("818100000006", ADMINISTRATOR);
        String moved = exported.replace("818100000005", "818100000006");
        run(other, "apply " + Files.writeString(file, moved));

        assertThat(run(other, "export")).isEqualTo(moved);
        assertThat(maximumBytes(other, "older")).isZero();
    }

    @Test
    void aKeyThatMayNotListAccountsExportsTheRest() {
        AccessCredentials key = key("818100000007", List.of("*"));
        run(AccessKeys.ROOT, "account set 818100000007 --queue-messages 9");
        run(key, "queue create mine");

        Ended export = attempt(key, "export");

        assertThat(export.code()).isZero();
        assertThat(export.out()).contains("MaximumMessages: 9").doesNotContain("accounts");
        assertThat(export.err()).contains("quotas (AccessDenied");
    }

    @Test
    void aTeamIsHeldToItsPipesShardsAndTabletsAndSeesOnlyItsOwn() throws IOException {
        AccessCredentials team = key("818100000009", List.of("sqs:*", "kinesis:*"));
        run(AccessKeys.ROOT, "account set 818100000009 --pipes 1 --shards 3 --dedicated-tablets 0");
        run(AccessKeys.ROOT, "account set 818100000010 --resources 5");
        run(team, "queue create jobs");
        run(team, "stream create clicks --shards 2");
        try (SluiceClient client = AccessKeys.client(cluster, team)) {
            PipeClient.Source clicks = PipeClient.Source.ofStream("clicks");
            client.pipes().create(clicks, PipeClient.Definition.toQueue("first", "jobs"));

            assertThatThrownBy(() -> client.pipes().create(clicks, PipeClient.Definition.toQueue("second", "jobs")))
                    .hasMessageContaining("quota of 1 pipes");
            assertThatThrownBy(() -> client.streams().reshard("clicks", 4))
                    .hasMessageContaining("would have 4 open shards, and its quota is 3");
            assertThatThrownBy(() -> client.streams().spread("clicks", 1))
                    .hasMessageContaining("quota of 0 dedicated tablets");
            assertThat(client.services()
                            .call(StreamServiceGrpc.getDescribeLimitsMethod())
                            .getShardLimit())
                    .isEqualTo(3);
        }
        assertThat(attempt(team, "stream create more --shards 2").err()).contains("its quota is 3");
        assertThat(attempt(team, "queue create own --dedicated").err()).contains("quota of 0 dedicated tablets");

        assertThat(run(team, "account list").lines().skip(1))
                .as("a refused stream is no resource")
                .singleElement()
                .asString()
                .matches("818100000009 +0 B +none +2 .* 1 of 1 +2 of 3 +0 of 0");
        assertThat(json(key("818100000008", List.of("sqs:SendMessage")), "account list")
                        .findValuesAsText("account"))
                .containsExactly("818100000008");
        assertThat(run(AccessKeys.ROOT, "account list")).containsPattern("818100000010 .* 0 of 200 +0 +0\n");
        run(team, "stream delete clicks --force");
    }

    @Test
    void aMistakeInAQuotaIsFoundBeforeTheFirstChange(@TempDir Path folder) throws IOException {
        AccessCredentials key = key("818100000008", ADMINISTRATOR);
        Map<String, String> causes = Map.of(
                "8181: {bytes: 1G}", "line 3: 8181: '8181' is neither",
                "default: {bytes: 20 gigs}", "line 3: bytes: '20 gigs' is not a size",
                "default: {byte: 1G}", "line 3: byte: unknown key");

        for (Map.Entry<String, String> cause : causes.entrySet()) {
            Path file = Files.writeString(
                    folder.resolve("wrong.yaml"), "accounts:\n  818100000008: {resources: 5}\n  " + cause.getKey());
            Ended refused = attempt(key, "apply " + file);

            assertThat(refused.out()).isEmpty();
            assertThat(refused.err()).contains(cause.getValue());
        }
    }

    private AccessCredentials key(String account, List<String> actions) {
        return AccessKeys.create(cluster, account, actions);
    }

    private long maximumBytes(AccessCredentials key, String queue) throws IOException {
        return json(key, "queue describe " + queue)
                .at("/attributes/MaximumBytes")
                .asLong();
    }

    private JsonNode json(AccessCredentials key, String words) throws IOException {
        return JsonApi.JSON.readTree(run(key, words + " -o json"));
    }

    private String run(AccessCredentials key, String words) {
        Ended ended = attempt(key, words);
        assertThat(ended.code()).as("%.60s: %s", words, ended.err()).isZero();
        return ended.out();
    }

    private Ended attempt(AccessCredentials key, String words) {
        Map<String, String> environment = Map.of(
                "SLUICE_ENDPOINTS",
                cluster.endpoints().stream().map(Endpoint::address).collect(Collectors.joining(",")),
                AccessCredentials.VARIABLE,
                key.keyId() + ":" + key.secret());
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int code = Main.run(environment, new PrintWriter(out, true), new PrintWriter(err, true), words.split(" "));
        return new Ended(code, out.toString(), err.toString());
    }
}
