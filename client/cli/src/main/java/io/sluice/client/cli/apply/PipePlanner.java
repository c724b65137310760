package io.sluice.client.cli.apply;

import io.sluice.client.HttpHandler;
import io.sluice.client.PipeClient;
import io.sluice.client.StartPosition;
import io.sluice.client.cli.stream.ReadCommand;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Plans the pipes of queues and streams. They come last, so that no handler is called before all else is set up. */
record PipePlanner(Plan plan, PipeClient pipes, Secrets secrets) {
    private static final List<String> HANDLER_KEYS = List.of(
            "url",
            "format",
            "contentType",
            "batchSize",
            "windowSeconds",
            "concurrency",
            "timeoutSeconds",
            "maxAttempts",
            "deadLetterQueue",
            "secret",
            "secretFile");

    void addAll(YamlValue file) {
        file.member("queues")
                .members()
                .forEach(queue -> add(queue, PipeClient.Source.ofQueue(queue.name()), plan.queues()));
        file.member("streams")
                .members()
                .forEach(stream -> add(stream, PipeClient.Source.ofStream(stream.name()), plan.streams()));
    }

    private void add(YamlValue resource, PipeClient.Source source, Plan.Names names) {
        List<YamlValue> given = resource.member("pipes").members();
        List<PipeClient.Info> running =
                given.isEmpty() || !names.exists(resource.name()) ? List.of() : pipes.list(source);
        given.forEach(pipe -> add(resource.name(), source, pipe, running));
    }

    private void add(String sourceName, PipeClient.Source source, YamlValue given, List<PipeClient.Info> running) {
        PipeClient.Definition pipe = read(given, source);
        var unused = given.blame(() -> {
            pipes.check(source, pipe);
            return pipe;
        });
        YamlValue from = given.member("from");
        StartPosition start = from.blame(
                () -> ReadCommand.position(from.ifGiven(YamlValue::text).orElse("oldest"), ""));
        String what = "pipe " + pipe.name() + " from " + sourceName + " to "
                + pipe.handler().map(handler -> "a handler").orElse(pipe.queue());
        Optional<PipeClient.Info> old = running.stream()
                .filter(one -> one.definition().name().equals(pipe.name()))
                .findFirst();
        if (old.isEmpty()) {
            plan.add(
                    given,
                    "create " + what,
                    source.stream().isEmpty()
                            ? () -> pipes.create(source, pipe)
                            : () -> pipes.create(source, pipe, start));
            return;
        }
        PipeClient.Definition before = old.get().definition();
        given.require(
                before.handler().isPresent() == pipe.handler().isPresent(),
                "a queue cannot replace this pipe's handler, nor a handler its queue; delete it first");
        if (!before.queue().equals(pipe.queue())
                || !before.handler().equals(pipe.handler())
                || !JsonText.meaning(before.filterPolicy()).equals(JsonText.meaning(pipe.filterPolicy()))
                || hasOtherSecret(source, pipe)) {
            plan.add(given, "change " + what, () -> pipes.update(source, pipe));
        }
        if (old.get().paused()) {
            plan.warn(given, "is paused, and stays so");
        }
    }

    private boolean hasOtherSecret(PipeClient.Source source, PipeClient.Definition pipe) {
        return !pipe.signingSecret().isEmpty()
                && !pipes.signingSecret(source, pipe.name()).equals(Optional.of(pipe.signingSecret()));
    }

    private PipeClient.Definition read(YamlValue given, PipeClient.Source source) {
        boolean toHandler = source.stream().isEmpty() || given.member("url").isGiven();
        given.allowOnly(Stream.of(
                        toHandler ? HANDLER_KEYS : List.of("queue", "url"),
                        source.stream().isEmpty() ? List.<String>of() : List.of("filter", "from"))
                .flatMap(List::stream)
                .toArray(String[]::new));
        String filter = given.member("filter").textOrJson(YamlValue.Scalars.TYPED);
        return toHandler
                ? new PipeClient.Definition(
                        given.name(),
                        "",
                        Optional.of(handler(given)),
                        filter,
                        Secrets.isGiven(given) ? secrets.read(given) : "")
                : new PipeClient.Definition(given.name(), queue(given.member("queue")), Optional.empty(), filter);
    }

    private HttpHandler handler(YamlValue given) {
        return HttpHandler.at(given.member("url").elements().stream()
                        .map(YamlValue::text)
                        .toArray(String[]::new))
                .withFormat(given.member("format").ifGiven(YamlValue::text).orElse(""))
                .withContentType(
                        given.member("contentType").ifGiven(YamlValue::text).orElse(""))
                .withBatchSize(number(given.member("batchSize"), 1, 1_000))
                .withWindow(Duration.ofSeconds(number(given.member("windowSeconds"), 0, 300)))
                .withConcurrency(number(given.member("concurrency"), 1, 1_000))
                .withTimeout(Duration.ofSeconds(number(given.member("timeoutSeconds"), 1, 1_800)))
                .withMaxAttempts(number(given.member("maxAttempts"), 1, 10_000))
                .withDeadLetterQueue(
                        given.member("deadLetterQueue").ifGiven(this::queue).orElse(""));
    }

    private String queue(YamlValue name) {
        plan.queues().requireKnown(name, name.text());
        return name.text();
    }

    private static int number(YamlValue value, int min, int max) {
        return value.ifGiven(given -> given.number(min, max)).orElse(0);
    }
}
