package io.sluice.client.cli.stream;

import io.sluice.api.v1.PipeLink;
import io.sluice.client.HttpHandler;
import io.sluice.client.PipeClient;
import io.sluice.client.cli.setting.SettingOptions;
import io.sluice.client.cli.support.BodyText;
import io.sluice.client.cli.support.Cluster;
import io.sluice.client.cli.support.CommandFailure;
import io.sluice.client.cli.support.ExitCode;
import io.sluice.client.cli.support.Fields;
import io.sluice.client.cli.support.Output;
import io.sluice.client.cli.support.UsageErrors;
import io.sluice.text.SavedText;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code sluice stream pipe} and {@code sluice queue pipe}. */
@Command(
        name = "pipe",
        mixinStandardHelpOptions = true,
        description =
                "Manages pipes, which call HTTP handlers, send the records of a stream to a queue, or link a queue with a remote one.",
        subcommands = {
            PipeCommands.Create.class,
            PipeCommands.ListAll.class,
            PipeCommands.Update.class,
            PipeCommands.Pause.class,
            PipeCommands.Resume.class,
            PipeCommands.Secret.class,
            PipeCommands.Delete.class
        })
public final class PipeCommands implements Runnable {
    private static final String FILTER =
            "Pipe only JSON that matches this filter policy of SNS: JSON or @FILE. A queue's other messages are"
                    + " deleted, so the queue can have no second pipe.";

    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        throw new UsageErrors.NoVerb(spec.commandLine(), "missing subcommand");
    }

    abstract static class OfSource implements Callable<Integer> {
        @Mixin
        Cluster cluster;

        @Spec
        CommandSpec spec;

        @Parameters(index = "0", paramLabel = "SOURCE", description = "Name of the stream or the queue that it reads.")
        private String source;

        PipeClient.Source source() {
            return spec.parent().parent().name().equals("queue")
                    ? PipeClient.Source.ofQueue(source)
                    : PipeClient.Source.ofStream(source);
        }
    }

    abstract static class OfPipe extends OfSource {
        @Parameters(index = "1", paramLabel = "PIPE", description = "Name of the pipe.")
        String pipe;

        Integer setPaused(boolean paused) {
            return cluster.run((client, out) -> {
                client.pipes().setPaused(source(), pipe, paused);
                out.print(() -> Fields.of("name", pipe, "paused", paused), () -> paused ? "paused" : "resumed");
            });
        }
    }

    abstract static class WithSettings extends OfPipe {
        @Mixin
        private final SettingOptions<HttpHandler> handlerOptions = new SettingOptions<>(HandlerSettings.TABLE);

        @Option(
                names = "--secret-file",
                paramLabel = "FILE",
                description = "Has the key that signs its calls: whsec_ and base64 (default: a random one).")
        private @Nullable Path secretFile;

        /** Empty if there was no handler and no option is given. */
        Optional<HttpHandler> handler(Optional<HttpHandler> before) throws IOException {
            HttpHandler old = before.orElseGet(HttpHandler::at);
            HttpHandler changed = handlerOptions.appliedTo(old);
            return changed.equals(old) ? before : Optional.of(changed);
        }

        static Optional<PipeLink> given(PipeLink link) {
            return Optional.of(link).filter(any -> !link.equals(PipeLink.getDefaultInstance()));
        }

        /** Empty if none is given. */
        String secret() throws IOException {
            return secretFile == null ? "" : SavedText.read(secretFile).strip();
        }
    }

    @Command(
            name = "create",
            mixinStandardHelpOptions = true,
            description = "Creates a pipe. In a stream its progress is the consumer group pipe:PIPE.")
    static final class Create extends WithSettings {
        @Parameters(index = "2", arity = "0..1", paramLabel = "QUEUE", description = "The target, unless --url is.")
        private String queue = "";

        @Option(names = "--filter", paramLabel = "POLICY", description = FILTER)
        private String filter = "";

        @Option(
                names = "--from",
                paramLabel = "POSITION",
                description = "In a stream: " + ReadCommand.POSITIONS
                        + " (default: oldest). For a queue: pull the messages of REMOTE:QUEUE.")
        private String from = "oldest";

        @Mixin
        private final SettingOptions<PipeLink> linkOptions = new SettingOptions<>(LinkSettings.TABLE.without("from"));

        @Override
        public Integer call() throws IOException {
            Optional<HttpHandler> handler = handler(Optional.empty());
            boolean pulls = source().stream().isEmpty() && !from.equals("oldest");
            Optional<PipeLink> link = given(linkOptions.appliedTo(
                    PipeLink.newBuilder().setRemoteSource(pulls ? from : "").build()));
            if (queue.isEmpty() && handler.isEmpty() && link.isEmpty()) {
                throw new ParameterException(
                        spec.commandLine(),
                        "missing target: give --url, for a queue --to or --from, or for a stream a QUEUE");
            }
            return cluster.run((client, out) -> {
                var definition =
                        new PipeClient.Definition(pipe, queue, handler, BodyText.setting(filter), secret(), link);
                if (source().stream().isEmpty()) {
                    client.pipes().create(source(), definition);
                } else {
                    client.pipes().create(source(), definition, ReadCommand.position(from, ""));
                }
                out.print(() -> Fields.of("name", pipe, "queue", queue), () -> "created");
            });
        }
    }

    @Command(name = "list", mixinStandardHelpOptions = true, description = "Lists the pipes, with their last errors.")
    static final class ListAll extends OfSource {
        @Override
        public Integer call() {
            return cluster.run((client, out) -> {
                List<PipeClient.Info> pipes = client.pipes().list(source());
                boolean anyLink =
                        pipes.stream().anyMatch(pipe -> pipe.definition().link().isPresent());
                out.print(
                        () -> Map.of(
                                "pipes",
                                pipes.stream()
                                        .map(pipe -> fields(pipe, true, same -> same))
                                        .toList()),
                        () -> Output.rows(pipes.stream()
                                .map(pipe -> fields(pipe, anyLink, ListAll::line))
                                .toList()));
            });
        }

        private static Map<String, Object> fields(
                PipeClient.Info info, boolean withLinks, Function<Map<String, Object>, Object> show) {
            PipeClient.Definition pipe = info.definition();
            Map<String, Object> fields =
                    Fields.of("name", pipe.name(), "queue", pipe.queue(), "filter", pipe.filterPolicy());
            fields.put(
                    "handler",
                    show.apply(pipe.handler().map(HandlerSettings::of).orElse(Map.of())));
            fields.put("paused", info.paused());
            fields.put("creator", info.creator());
            fields.put("last_error", info.lastError());
            if (withLinks) {
                fields.put("link", show.apply(pipe.link().map(LinkSettings::of).orElse(Map.of())));
            }
            return fields;
        }

        private static String line(Map<String, Object> settings) {
            return settings.entrySet().stream().map(Object::toString).collect(Collectors.joining(" "));
        }
    }

    @Command(
            name = "set",
            mixinStandardHelpOptions = true,
            description = "Changes the given settings, once the pipe's running calls have ended.")
    static final class Update extends WithSettings {
        @Option(names = "--queue", paramLabel = "QUEUE", description = "Another queue, for a pipe that has one.")
        private @Nullable String queue;

        @Option(names = "--filter", paramLabel = "POLICY", description = FILTER)
        private @Nullable String filter;

        @Mixin
        private final SettingOptions<PipeLink> linkOptions = new SettingOptions<>(LinkSettings.TABLE);

        @Override
        public Integer call() throws IOException {
            return cluster.run((client, out) -> {
                PipeClient.Definition old = client.pipes().list(source()).stream()
                        .map(PipeClient.Info::definition)
                        .filter(one -> one.name().equals(pipe))
                        .findFirst()
                        .orElseThrow(() -> new CommandFailure(ExitCode.ERROR, "there is no pipe " + pipe));
                client.pipes()
                        .update(
                                source(),
                                new PipeClient.Definition(
                                        pipe,
                                        Objects.requireNonNullElse(queue, old.queue()),
                                        handler(old.handler()),
                                        filter == null ? old.filterPolicy() : BodyText.setting(filter),
                                        secret(),
                                        given(linkOptions.appliedTo(
                                                old.link().orElse(PipeLink.getDefaultInstance())))));
                out.print(() -> Map.of("changed", pipe), () -> "changed");
            });
        }
    }

    @Command(
            name = "pause",
            mixinStandardHelpOptions = true,
            description = "Pauses a pipe; running calls end normally.")
    static final class Pause extends OfPipe {
        @Override
        public Integer call() {
            return setPaused(true);
        }
    }

    @Command(name = "resume", mixinStandardHelpOptions = true, description = "Resumes a pipe.")
    static final class Resume extends OfPipe {
        @Override
        public Integer call() {
            return setPaused(false);
        }
    }

    @Command(
            name = "secret",
            mixinStandardHelpOptions = true,
            description = "Prints the key that signs a pipe's calls.")
    static final class Secret extends OfPipe {
        @Override
        public Integer call() {
            return cluster.run((client, out) -> {
                String secret = client.pipes()
                        .signingSecret(source(), pipe)
                        .orElseThrow(() ->
                                new CommandFailure(ExitCode.ERROR, "there is no pipe " + pipe + " with a handler"));
                out.print(() -> Map.of("secret", secret), () -> secret);
            });
        }
    }

    @Command(name = "delete", mixinStandardHelpOptions = true, description = "Deletes a pipe.")
    static final class Delete extends OfPipe {
        @Override
        public Integer call() {
            return cluster.run((client, out) -> {
                client.pipes().delete(source(), pipe);
                out.print(() -> Map.of("deleted", pipe), () -> "deleted");
            });
        }
    }
}
