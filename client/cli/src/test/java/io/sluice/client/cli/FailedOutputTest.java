package io.sluice.client.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.stub.StreamObserver;
import io.sluice.api.v1.AccessKeyInfo;
import io.sluice.api.v1.AdminServiceGrpc.AdminServiceImplBase;
import io.sluice.api.v1.CreateAccessKeyRequest;
import io.sluice.api.v1.CreateAccessKeyResponse;
import io.sluice.api.v1.DeleteAccessKeyRequest;
import io.sluice.api.v1.DeleteAccessKeyResponse;
import io.sluice.client.cli.Terminal.Ended;
import io.sluice.client.cli.support.ExitCode;
import io.sluice.client.fake.FakeStreamService;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** No verb succeeds if its output cannot be written. */
@Timeout(120)
final class FailedOutputTest {
    private static final Pattern OWN_OUTPUT =
            Pattern.compile("System\\.out|FileDescriptor\\.out|inheritIO|redirectOutput.*INHERIT|/dev/stdout");

    @RegisterExtension
    private final Terminal terminal = new Terminal();

    /** Help is printed by no code of the verb, so this shows that the check needs nothing from a verb. */
    @Test
    void everyVerbFails() {
        List<String> verbs = verbs(Main.commandLine(Map.of())).toList();

        assertThat(verbs).hasSizeGreaterThan(100).allSatisfy(verb -> {
            String[] words = (verb.substring("sluice ".length()) + " --help").split(" ");
            assertOutputFailed(terminal.run(Terminal.fullAfter(0), words));
        });
    }

    @Test
    void noVerbHasAnOutputOfItsOwn() throws IOException {
        List<String> found = new ArrayList<>();
        try (Stream<Path> files = Files.walk(Path.of("src/main/java"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (OWN_OUTPUT.matcher(Files.readString(file)).find()) {
                    found.add(file.getFileName().toString());
                }
            }
        }

        assertThat(found).containsExactly("StandardOutput.java");
    }

    @ParameterizedTest
    @ValueSource(strings = {"queue list", "queue list -o json", "send orders a", "receive orders", "completion"})
    void aResultThatIsNotWrittenIsAFailure(String words) {
        terminal.run("queue", "create", "orders");

        assertOutputFailed(terminal.run(Terminal.fullAfter(0), words.split(" ")));
    }

    @Test
    void aVerbThatFollowsStops() throws IOException {
        String node = terminal.serve(new FakeStreamService(true));

        assertOutputFailed(terminal.run(
                Terminal.fullAfter(0), "stream", "tail", "s", "--from", "oldest", "-o", "json", "--endpoints", node));
    }

    @Test
    void aKeyWhoseSecretNobodySawIsDeleted() throws IOException {
        Keys keys = new Keys();
        String node = terminal.serve(keys);

        assertOutputFailed(terminal.run(Terminal.fullAfter(0), "key", "create", "shop", "--endpoints", node));
        assertThat(keys.ids).isEmpty();

        assertThat(terminal.run("key", "create", "shop", "--endpoints", node).out())
                .contains("the-secret");
        assertThat(keys.ids).containsExactly("the-id");
    }

    private static void assertOutputFailed(Ended ended) {
        assertThat(ended.err()).containsOnlyOnce("sluice: cannot write the output");
        assertThat(ended.code()).isEqualTo(ExitCode.ERROR);
    }

    private static Stream<String> verbs(CommandLine command) {
        return command.getSubcommands().isEmpty()
                ? Stream.of(command.getCommandSpec().qualifiedName())
                : command.getSubcommands().values().stream().distinct().flatMap(FailedOutputTest::verbs);
    }

    private static final class Keys extends AdminServiceImplBase {
        private final Set<String> ids = ConcurrentHashMap.newKeySet();

        @Override
        public void createAccessKey(CreateAccessKeyRequest request, StreamObserver<CreateAccessKeyResponse> out) {
            ids.add("the-id");
            out.onNext(CreateAccessKeyResponse.newBuilder()
                    .setKey(AccessKeyInfo.newBuilder().setKeyId("the-id"))
                    .setSecret("the-secret")
                    .build());
            out.onCompleted();
        }

        @Override
        public void deleteAccessKey(DeleteAccessKeyRequest request, StreamObserver<DeleteAccessKeyResponse> out) {
            ids.remove(request.getKeyId());
            out.onNext(DeleteAccessKeyResponse.getDefaultInstance());
            out.onCompleted();
        }
    }
}
