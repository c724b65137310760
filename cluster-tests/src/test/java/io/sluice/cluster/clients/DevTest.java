package io.sluice.cluster.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.common.net.InetAddresses;
import io.sluice.client.SluiceClient;
import io.sluice.client.cli.Main;
import io.sluice.junit.SluiceExtension;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code sluice dev} under the JUnit extension, and resource files. */
@Tag("tools")
final class DevTest {
    private static final Path SHOP = Tools.EXAMPLES.resolve("shop.yaml");

    @RegisterExtension
    static final SluiceExtension SLUICE = new SluiceExtension()
            .withLauncher(Tools.EXAMPLES.resolveSibling("sluice"))
            .withResources(SHOP);

    @TempDir
    private Path folder;

    @Test
    void programsForAwsAndItsEmulatorsWork() {
        assertThat(AwsClients.python("drop_in.py").output(SLUICE.endpoint().toString()))
                .contains("all held");
    }

    /** Node.js takes localhost for ::1. */
    @Test
    void bothPortsAnswerOverIpv6() throws IOException {
        InetAddress loopback = InetAddresses.forString("::1");
        assumeTrue(NetworkInterface.getByInetAddress(loopback) != null, "this machine has no IPv6");
        URI health = URI.create("http://[::1]:" + SLUICE.endpoint().getPort() + "/readyz");

        try (InputStream response = health.toURL().openStream();
                SluiceClient client = SluiceClient.builder(SLUICE.grpcAddress().replace("127.0.0.1", "[::1]"))
                        .build()) {
            assertThat(response).isNotEmpty();
            assertThat(client.queues().listQueues("checkouts")).hasSize(1);
        }
    }

    @Test
    void aPageOfAnotherSiteCanNeitherReadNorChange() throws IOException {
        Browser.run("other-site.js", SLUICE.endpoint());
    }

    @Test
    void theResourcesOfTheFileAreConnected() {
        sluice("stream", "put", "clicks", "{\"page\": \"home\"}", "{\"page\": \"checkout\"}");

        assertThat(sluice("receive", "checkouts", "--max", "10", "--wait", "20"))
                .contains("\"checkout\"")
                .doesNotContain("home");
    }

    @Test
    void applyingTheFileAgainOrItsExportChangesNothing() throws IOException {
        String exported = sluice("export");

        assertThat(exported)
                .contains(
                        "deadLetterTargetArn: orders-dead", "retentionHours: 48", "- stream: clicks", "ops@example.com")
                .doesNotContain("arn:");
        assertThat(List.of(apply(Files.readString(SHOP)), apply(exported))).containsOnly("nothing to change\n");
    }

    @Test
    void changesAreShownThenMadeOnce() throws IOException {
        String file = """
                queues:
                  007: {attributes: {DelaySeconds: 0%1$s}, tags: {no: 1.%1$s0}}
                streams:
                  grown: {shards: %1$s}
                topics:
                  changed:
                    attributes: {DeliveryPolicy: {http: {defaultThrottlePolicy: {maxReceivesPerSecond: %1$s}}}}
                    subscriptions:
                      - {queue: 007, attributes: {FilterPolicy: %2$s}}
                keys:
                  app: {id: test, secret: test, on: '*'}
                """;
        String second = file.formatted(2, "{a: {b: [1, '1']}}, FilterPolicyScope: MessageBody");

        assertThat(apply(file.formatted(1, "{a: [no]}"))).contains("create queue 007", "create key app");
        String planned = apply(second, "--dry-run");
        assertThat(planned.lines()).hasSize(6).allMatch(line -> line.startsWith("would "));
        assertThat(apply(second)).isEqualTo(planned.replace("would ", ""));
        assertThat(apply(second)).isEqualTo("nothing to change\n");
        assertThat(SLUICE.client().queues().tags("007")).isEqualTo(Map.of("no", "1.20"));
    }

    /** Each follows two good lines; a tilde is a line break. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            "  b: {attributes: {DelaySeconds: 1,~    VisibilityTimeout: 99999}}" | line 4: VisibilityTimeout
            "  never:"                                                       | line 3: never: appears twice
            "  a b:"                                                         | line 3: a b:
            "  b.fifo: {attributes: {RedrivePolicy: {deadLetterTargetArn: never, maxReceiveCount: 1}}}" | both FIFO
            topic: {}                                                        | line 3: topic: unknown key
            topics: {t: {subscriptions: [{queue: typo}]}}                    | has the queue typo
            topics: {t: {attributes: {Policy: {Statement: [{Effect: No}]}}}} | statement 1 needs the Effect
            topics: {t: {attributes: {Policy: &self [*self]}}}               | too deeply nested
            streams: {s: {retentionHours: 1}}                                | from 24 to 8760
            streams: {s: {pipes: {p: {queue: never, filter: {a: b}}}}}       | line 3: p:
            streams: {clicks: {shards: 9}}                                   | at most double
            streams: {clicks: {pipes: {to-checkouts: {url: 'http://127.0.0.1:1'}}}} | delete it first
            "  b: {pipes: {p: {url: 'http://10.0.0.1/'}}}"                   | line 3: p: http://10.0.0.1 is an internal
            "  b: {pipes: {p: {queue: never}}}"                              | line 3: queue: unknown key
            keys: {k: {id: a/b, secret: s}}                                  | line 3: k:
            streams: [                                                       | line 3: invalid YAML
            keys: {k: {id: k, secret: '${UNSET}'}}                           | the variable UNSET is not set
            topics: {t: {attributes: {DisplayName: !GetAtt a.Arn}}}          | the tag !GetAtt is not supported
            "  b: {attributes: {DelaySeconds: 30s}}"                         | seconds
            """)
    void aWrongFileIsRefusedBeforeAnythingChanges(String wrong, String error) throws IOException {
        assertThat(apply("queues:\n  never:\n" + wrong.replace('~', '\n')))
                .contains(error)
                .endsWith("exit 1");
        assertThat(SLUICE.client().queues().listQueues("never")).isEmpty();
    }

    @Test
    void commonMistakesGetAHint() {
        SLUICE.client().streams().createStream("hinted", 1);

        assertThat(sluice("stream", "put", "hinted", SHOP.toString(), "b")).contains("write @", "exit 2");
        assertThat(sluice("stream", "put", "hinted", "a", "b")).isEqualTo("2 put\n");
        for (String typo : List.of("hintde", "arn:aws:kinesis:us-east-1:000000000000:stream/hintde")) {
            assertThat(sluice("topic", "subscribe", "events", typo, "--protocol", "kinesis"))
                    .endsWith("exit 3");
        }
        assertThat(sluice("topic", "subscribe", "events", "hinted")).contains("--protocol kinesis");
        assertThat(sluice("group", "list", "hinted")).contains("sluice stream group");
        assertThat(sluice("backup", "list", folder.resolve("typo").toString())).contains("there is no directory");
        String[] consume = {"stream", "consume", "hinted", "readers", "--from", "oldest", "--max", "1"};
        assertThat(sluice(consume)).doesNotContain("reset");
        assertThat(sluice(consume)).contains("stream group reset");
    }

    private String apply(String yaml, String... options) throws IOException {
        Path file = Files.writeString(folder.resolve("resources.yaml"), yaml);
        return sluice(Stream.concat(Stream.of("apply", file.toString()), Stream.of(options))
                .toArray(String[]::new));
    }

    private static String sluice(String... words) {
        StringWriter printed = new StringWriter();
        int code = Main.run(
                Map.of("SLUICE_ENDPOINTS", SLUICE.grpcAddress()),
                new PrintWriter(printed),
                new PrintWriter(printed),
                words);
        return printed + (code == 0 ? "" : "exit " + code);
    }
}
