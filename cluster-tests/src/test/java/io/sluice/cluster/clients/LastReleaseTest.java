package io.sluice.cluster.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.Commands;
import io.sluice.cluster.harness.Directories;
import io.sluice.cluster.harness.Launcher;
import io.sluice.cluster.harness.PageCommands;
import io.sluice.cluster.harness.Ports;
import io.sluice.cluster.harness.Release;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * What the last release's manual shows works on today's product: its example programs, its example files, and the
 * commands of its README and guide. They come from git, and only the steps in {@link #BREAKS} change them.
 */
@Tag("tools")
@Timeout(1_200)
final class LastReleaseTest {
    /** The deliberate breaks since the last release. Any other difference is a bug of the product. */
    private static final List<Break> BREAKS = List.of(new Break(
            List.of("deploy/config/node.yaml", "deploy/debian/node.yaml"),
            "deploy/sluice-node --check-config --config \"$file\"",
            "delete raftPort from every member",
            "Delete `raftPort` from every member",
            "(,|\n) +raftPort: \\d+",
            ""));

    private static final Path ROOT = ForeignClient.root().resolve("..").normalize();
    private static final String INSTALLED = "last-release/";

    /** Below the installed clients, where Node.js finds ours. */
    private static final Path RELEASE = ForeignClient.root().resolve("target/clients/" + INSTALLED);

    private static final Path EXAMPLES = RELEASE.resolve("deploy/examples");

    private final Launcher launcher = Launcher.forNodes(3, "LastReleaseTest", Map.of());
    private final List<Process> started = new ArrayList<>();

    @TempDir
    private Path folder;

    /**
     * @param files those of the release that no longer work
     * @param command of bash, in today's tree; it fails for each {@code $file}
     * @param refusal what it prints then
     * @param step words of the upgrade notes, in the section of the newest version
     * @param pattern what the step replaces in the files
     */
    private record Break(
            List<String> files, String command, String refusal, String step, String pattern, String replacement) {}

    @BeforeAll
    static void unpackAndTakeTheUpgradeSteps() throws IOException {
        unpack(RELEASE);
        for (Break known : BREAKS) {
            for (String file : known.files()) {
                replace(RELEASE.resolve(file), known.pattern(), known.replacement());
            }
        }
    }

    @AfterEach
    void endProcesses() throws IOException {
        for (Process process : started) {
            List<ProcessHandle> children = process.descendants().toList();
            process.destroyForcibly().onExit().join();
            children.forEach(ProcessHandle::destroyForcibly);
        }
        launcher.deleteData();
    }

    @Test
    void eachListedBreakIsRealAndHasItsUpgradeStep() throws IOException {
        String newestNotes = Files.readString(ROOT.resolve("node/docs/upgrade-notes.md"))
                .split("\n## (?=\\d)")[1]
                .replaceAll("\\s+", " ");
        unpack(folder);

        for (Break known : BREAKS) {
            assertThat(newestNotes).contains(known.step());
            for (String file : known.files()) {
                Commands.Result before = attempt(known.command(), folder.resolve(file));
                Commands.Result after = attempt(known.command(), RELEASE.resolve(file));

                assertThat(before.exitCode()).as(file + " still works").isNotZero();
                assertThat(before.output()).contains(known.refusal());
                assertThat(after.exitCode()).as(after.output()).isZero();
            }
        }
    }

    @Test
    void theCommandsOfTheReadmeWork() throws IOException {
        Path page = RELEASE.resolve("README.md");
        replace(page, "(?m)^\\./mvnw .*", ""); // so that the demo beside it runs
        try {
            bash("deploy/sluice up --port " + launcher.port());

            assertThat(PageCommands.run(page.toString(), launcher, launcher))
                    .containsSubsequence("LOST", "sent to the queue", "home", "cart", "shardId-000000000003")
                    .contains("published to the topic");
        } finally {
            launcher.run("down");
        }
    }

    @Test
    void theCommandsOfTheGuideWork() throws IOException {
        Launcher second = Launcher.forNodes(3, "LastReleaseTest-second", Map.of());
        try {
            assertThat(PageCommands.run(RELEASE + "/node/docs/guide.md", launcher, second))
                    .containsPattern("\"replayed\" *: *true")
                    .containsSubsequence(
                            "refused: same key, other content",
                            "no such customer",
                            "parked",
                            "Ulm",
                            "\"total\": 250",
                            "disk full",
                            "hello from AWS",
                            "hello from Python")
                    .doesNotContain("\"total\": 20}");
        } finally {
            launcher.run("down");
            second.run("down");
            second.deleteData();
        }
    }

    @Test
    void threeNodesRunWithTheCompleteConfiguration() throws IOException {
        Path file = folder.resolve("node.yaml");
        Files.writeString(
                file, PageCommands.moved(Files.readString(RELEASE.resolve("deploy/config/node.yaml")), launcher));
        for (String id : List.of("n1", "n2", "n3")) {
            start("SLUICE_NODE_ID=%s SLUICE_DATA_DIR='%s' exec deploy/sluice-node --config '%s'"
                    .formatted(id, folder.resolve(id), file));
        }
        awaitLog("node started");

        assertThat(bash("""
                export SLUICE_ENDPOINTS=127.0.0.1:4565,127.0.0.1:4575,127.0.0.1:4585
                deploy/sluice await-ready --timeout 120
                deploy/sluice queue create orders
                deploy/sluice send orders 'on three nodes'
                deploy/sluice receive orders --wait 20
                """)).contains("on three nodes");
    }

    @Test
    void theExampleFilesWorkUnderDev() throws IOException {
        start("exec deploy/sluice dev --data \"$SLUICE_DATA\" --port 4566 --file \"$examples/shop.yaml\"");
        awaitLog("Ready.");

        theShopIsConnected();
        theHandlerTakesOneMessageAndExplainsTheOther();
        theSamApplicationBillsOneOrder();
        firehoseWritesAFolderForTheDay();
        aChangeReachesTheSearchIndex();
        aMessageIsProcessedIntoAnother();
        theQueryOfKedaFindsItsSeries();
    }

    /** Today's checks of the programs, on those of the release with today's clients. */
    @Nested
    final class Programs extends ExampleProgramsTest {
        Programs(ExampleLanguage language) {
            super(language);
        }

        /** Does what a user does to upgrade the client of a Go module. */
        @BeforeAll
        static void install() {
            Tools.output(Tools.command("", Map.of(), "bash", "-euc", """
                    cd "$1/deploy/examples/programs"
                    cp python/*.py javascript/*.mjs "$1"
                    go mod edit -C go -replace "sluice.io/sluice=$2/client/go"
                    go build -C go -mod=mod -buildvcs=false -o "$1" ./...
                    """, "bash", RELEASE, ROOT));
        }

        @Override
        ExampleLanguage.Programs programs() {
            return new ExampleLanguage.Programs(EXAMPLES.resolve("programs"), INSTALLED);
        }
    }

    private void theShopIsConnected() throws IOException {
        String withBoto3 = find(RELEASE.resolve("README.md"), "(?s)export AWS_ENDPOINT_URL=.*?(?=```)");

        assertThat(bash(withBoto3 + """
                deploy/sluice stream put clicks '{"page": "home"}' '{"page": "checkout"}'
                deploy/sluice receive orders --wait 20
                deploy/sluice receive checkouts --max 10 --wait 20
                deploy/sluice apply "$examples/shop.yaml"
                """))
                .containsSubsequence("MessageId", "hello", "\"checkout\"", "nothing to change")
                .doesNotContain("home");
    }

    private void theHandlerTakesOneMessageAndExplainsTheOther() throws IOException {
        int port = Ports.free(1).getFirst();
        replace(EXAMPLES.resolve("handler/resources.yaml"), "8080", Integer.toString(port));
        start("exec python3 \"$examples/handler/handler.py\" " + port);

        bash("""
                deploy/sluice apply "$examples/handler/resources.yaml"
                deploy/sluice send emails '{"to": "ops@example.com"}' nonsense
                """);

        awaitLog("sent to ops@example.com");
        awaitOutput("deploy/sluice dead list emails-dead -o json", "the message names no recipient");
    }

    private void theSamApplicationBillsOneOrder() throws IOException {
        List<Integer> ports = Ports.free(2);
        start("""
                PYTHONPATH="%s:$examples/sam" exec '%s' --runtime-interface-emulator-address=127.0.0.1:%d \\
                    --runtime-api-address=127.0.0.1:%d /usr/bin/env python3 -m awslambdaric bill.handle
                """.formatted(Tools.path("lambda"), Tools.path("aws-lambda-rie"), ports.get(0), ports.get(1)));

        bash("""
                deploy/sluice apply "$examples/sam/template.yaml" --function Bill=http://127.0.0.1:%d
                deploy/sluice topic publish sam-Orders '{"customer": "c-17"}' nonsense
                """.formatted(ports.get(0)));

        awaitLog("billed c-17");
        awaitOutput("deploy/sluice receive sam-DeadLetters --wait 5", "nonsense");
    }

    private void firehoseWritesAFolderForTheDay() {
        bash("""
                deploy/sluice apply "$examples/firehose/resources.yaml"
                deploy/sluice stream put visits '{"page": "cart", "time": "2027-03-04T05:06:07Z"}'
                """);

        awaitOutput("find \"$SLUICE_DATA\" -name '*.parquet' || true", "/lake/visits/day=2027-03-04/");
    }

    private void aChangeReachesTheSearchIndex() {
        assertThat(bash("""
                deploy/sluice apply "$examples/debezium/resources.yaml"
                deploy/sluice topic publish products.fifo 'row 17' --group 17
                deploy/sluice receive search-index.fifo --wait 20
                """)).contains("row 17");
    }

    private void aMessageIsProcessedIntoAnother() throws IOException {
        bash("""
                deploy/sluice queue create input
                deploy/sluice queue create output -a Extensions=true
                deploy/sluice send input once
                """);
        start("exec python3 \"$examples/process_once.py\" input output");

        awaitOutput("deploy/sluice receive output --wait 5", "ONCE");
    }

    private void theQueryOfKedaFindsItsSeries() throws IOException {
        String[] series = find(EXAMPLES.resolve("keda.yaml"), "(?<=query: max\\().*(?=}\\))")
                .split("[{,]");
        bash("""
                deploy/sluice stream create readings
                deploy/sluice stream put readings --key oven 1 2
                deploy/sluice stream consume readings monitor --max 1
                """);

        awaitOutput("curl -sS http://127.0.0.1:4566/metrics | grep '^" + series[0] + "{' || true", series);
    }

    private static void unpack(Path directory) throws IOException {
        Directories.delete(directory);
        Release.newest().unpack(Files.createDirectories(directory), "README.md", "node/docs/guide.md", "deploy");
    }

    private static void replace(Path file, String pattern, String replacement) throws IOException {
        Files.writeString(file, Files.readString(file).replaceAll(pattern, replacement));
    }

    private static String find(Path file, String pattern) throws IOException {
        Matcher found = Pattern.compile(pattern).matcher(Files.readString(file));
        assertThat(found.find()).as("%s has %s", file, pattern).isTrue();
        return found.group();
    }

    private Commands.Result attempt(String command, Path file) {
        return launcher.bash(script("export SLUICE_DATA_DIR=\"$SLUICE_DATA\"; file='" + file + "'\n" + command));
    }

    /** Every line must succeed. */
    private String bash(String lines) {
        Commands.Result result = launcher.bash(script(lines));
        assertThat(result.exitCode()).as(lines + "\n" + result.output()).isZero();
        return result.output();
    }

    private void start(String lines) throws IOException {
        started.add(launcher.start(script(lines), folder.resolve("log")));
    }

    /** Runs in today's tree, with the manual's ports moved to those of this test. */
    private String script(String lines) {
        return PageCommands.moved("""
                set -e; cd '%s'; examples='%s'
                export PYTHONPATH=cluster-tests/target/python PYTHONDONTWRITEBYTECODE=1
                export AWS_ENDPOINT_URL=http://127.0.0.1:4566 AWS_DEFAULT_REGION=us-east-1
                export AWS_ACCESS_KEY_ID=any AWS_SECRET_ACCESS_KEY=any
                """.formatted(ROOT, EXAMPLES) + lines, launcher);
    }

    private void awaitLog(String text) {
        await().atMost(Cluster.HEALTHY_WITHIN)
                .untilAsserted(() -> assertThat(folder.resolve("log")).content().contains(text));
    }

    private void awaitOutput(String command, String... texts) {
        await().atMost(Cluster.HEALTHY_WITHIN)
                .untilAsserted(() -> assertThat(bash(command)).contains(texts));
    }
}
