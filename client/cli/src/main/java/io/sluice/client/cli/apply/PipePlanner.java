package io.sluice.client.cli.apply;

import io.sluice.api.v1.PipeLink;
import io.sluice.client.HttpHandler;
import io.sluice.client.PipeClient;
import io.sluice.client.SluiceException;
import io.sluice.client.StartPosition;
import io.sluice.client.cli.stream.HandlerSettings;
import io.sluice.client.cli.stream.LinkSettings;
import io.sluice.client.cli.stream.ReadCommand;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Plans the pipes of queues and streams. They come last, so that no handler is called before all else is set up. */
record PipePlanner(Plan plan, PipeClient pipes, Secrets secrets) {
    private static final List<String> HANDLER_KEYS = Stream.concat(
                    HandlerSettings.TABLE.keys().stream(), Stream.of("secret", "secretFile"))
            .toList();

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
                resource.member("pipes").isGiven() && names.exists(resource.name()) ? listed(source, given) : List.of();
        Map<String, PipeClient.Definition> afterwards = new TreeMap<>();
        running.forEach(old -> afterwards.put(old.definition().name(), old.definition()));
        Set<String> unnamed = new TreeSet<>(afterwards.keySet());
        given.forEach(pipe -> unnamed.remove(pipe.name()));
        // Those that exist come first, so that one gives up its filter before another joins it.
        for (YamlValue pipe : given.stream()
                .sorted(Comparator.comparing(pipe -> !afterwards.containsKey(pipe.name())))
                .toList()) {
            afterwards.put(pipe.name(), add(resource.name(), source, pipe, running));
        }
        String delete = "sluice " + names.kind() + " pipe delete " + resource.name() + " ";
        if (source.stream().isEmpty() && !given.isEmpty()) {
            requireNoFilterBesideAnother(
                    resource, afterwards.values(), unnamed.stream().findFirst().map(name -> delete + name));
        }
        for (PipeClient.Definition other : afterwards.values()) {
            boolean deletes = source.stream().isEmpty() && !other.filterPolicy().isEmpty();
            if (unnamed.contains(other.name())) {
                plan.warn(
                        resource,
                        "also has the pipe " + other.name()
                                + (deletes ? ", which deletes the messages that its filter does not match" : "")
                                + "; to remove it: " + delete + other.name());
            }
        }
    }

    /** A file without pipes needs no permission to list them. */
    private List<PipeClient.Info> listed(PipeClient.Source source, List<YamlValue> given) {
        try {
            return pipes.list(source);
        } catch (SluiceException.Rejected rejected) {
            if (given.isEmpty()) {
                return List.of();
            }
            throw rejected;
        }
    }

    /** The pipe of a queue deletes what its filter does not match. The cluster could refuse that only midway. */
    private static void requireNoFilterBesideAnother(
            YamlValue queue, Collection<PipeClient.Definition> pipes, Optional<String> remedy) {
        List<PipeClient.Definition> consumers =
                pipes.stream().filter(pipe -> !pulls(pipe).orElse(false)).toList();
        for (PipeClient.Definition pipe : consumers) {
            queue.require(
                    pipe.filterPolicy().isEmpty() || consumers.size() == 1,
                    "has several pipes, and the filter of " + pipe.name() + " would delete its messages; give each"
                            + " its own queue"
                            + remedy.map(command -> ", or first run: " + command)
                                    .orElse(""));
        }
    }

    private PipeClient.Definition add(
            String sourceName, PipeClient.Source source, YamlValue given, List<PipeClient.Info> running) {
        Optional<PipeClient.Info> old = running.stream()
                .filter(one -> one.definition().name().equals(given.name()))
                .findFirst();
        PipeClient.Definition pipe = read(given, source, old.isPresent());
        var unused = given.blame(() -> {
            pipes.check(source, pipe);
            return pipe;
        });
        List<String> listedUrls = old.map(one -> urls(one.definition())).orElse(List.of());
        given.member("url")
                .require(
                        urls(pipe).stream().allMatch(url -> !url.contains(Secrets.MASK) || listedUrls.contains(url)),
                        Secrets.URL_NEEDS_SECRETS);
        YamlValue from = given.member("from");
        StartPosition start = from.blame(() -> ReadCommand.position(
                from.ifGiven(YamlValue::text)
                        .filter(any -> pipe.link().isEmpty())
                        .orElse("oldest"),
                ""));
        String what = "pipe " + pipe.name() + " " + ends(sourceName, pipe);
        if (old.isEmpty()) {
            plan.add(
                    given,
                    "create " + what,
                    source.stream().isEmpty()
                            ? () -> pipes.create(source, pipe)
                            : () -> pipes.create(source, pipe, start));
            return pipe;
        }
        PipeClient.Definition before = old.get().definition();
        given.require(
                before.handler().isPresent() == pipe.handler().isPresent()
                        && pulls(before).equals(pulls(pipe)),
                "a pipe keeps its kind: to a queue, to a handler, a pull or a push; delete it first");
        if (!before.queue().equals(pipe.queue())
                || hasOtherHandler(source, before, pipe)
                || !JsonText.meaning(before.filterPolicy()).equals(JsonText.meaning(pipe.filterPolicy()))
                || !before.link().equals(pipe.link())
                || hasOtherSecret(source, pipe)) {
            plan.add(given, "change " + what, () -> pipes.update(source, pipe));
        }
        if (old.get().paused()) {
            plan.warn(given, "is paused, and stays so");
        }
        return pipe;
    }

    private static String ends(String own, PipeClient.Definition pipe) {
        if (pipe.link().isEmpty()) {
            return "from " + own + " to " + (pipe.handler().isPresent() ? "a handler" : pipe.queue());
        }
        PipeLink link = pipe.link().get();
        return link.getRemoteSource().isEmpty()
                ? "from " + own + " to " + link.getRemoteTarget()
                : "from " + link.getRemoteSource() + " to " + own;
    }

    /** Empty if it is no link. */
    private static Optional<Boolean> pulls(PipeClient.Definition pipe) {
        return pipe.link().map(link -> !link.getRemoteSource().isEmpty());
    }

    private static List<String> urls(PipeClient.Definition pipe) {
        return pipe.handler().map(HttpHandler::urls).orElse(List.of());
    }

    /** Each URL may be given whole, or as it is listed. */
    private boolean hasOtherHandler(
            PipeClient.Source source, PipeClient.Definition before, PipeClient.Definition pipe) {
        List<String> listed = urls(before);
        List<String> wanted = urls(pipe);
        if (wanted.size() != listed.size()
                || !before.handler().equals(pipe.handler().map(one -> one.withUrls(listed)))) {
            return true;
        }
        if (wanted.equals(listed)) {
            return false;
        }
        List<String> whole = pipes.urls(source, pipe.name());
        return whole.size() != listed.size()
                || IntStream.range(0, wanted.size())
                        .anyMatch(i -> !wanted.get(i).equals(listed.get(i))
                                && !wanted.get(i).equals(whole.get(i)));
    }

    private boolean hasOtherSecret(PipeClient.Source source, PipeClient.Definition pipe) {
        return !pipe.signingSecret().isEmpty()
                && !pipes.signingSecret(source, pipe.name()).equals(Optional.of(pipe.signingSecret()));
    }

    private PipeClient.Definition read(YamlValue given, PipeClient.Source source, boolean exists) {
        if (source.stream().isEmpty()
                && (given.member("from").isGiven() || given.member("to").isGiven())) {
            given.allowOnly(LinkSettings.TABLE.keys().toArray(String[]::new));
            return PipeClient.Definition.linked(
                    given.name(), given.applyTo(PipeLink.getDefaultInstance(), LinkSettings.TABLE));
        }
        boolean toHandler = source.stream().isEmpty() || given.member("url").isGiven();
        given.allowOnly(Stream.of(
                        toHandler ? HANDLER_KEYS : List.of("queue", "url"),
                        source.stream().isEmpty() ? List.of("filter") : List.of("filter", "from"))
                .flatMap(List::stream)
                .toArray(String[]::new));
        String filter = given.member("filter").textOrJson(YamlValue.Scalars.TYPED);
        return toHandler
                ? PipeClient.Definition.toHandler(given.name(), handler(given))
                        .withFilterPolicy(filter)
                        .withSigningSecret(
                                Secrets.isGiven(given) && !secrets.isKept(given.member("secret"), exists)
                                        ? secrets.read(given)
                                        : "")
                : PipeClient.Definition.toQueue(given.name(), queue(given.member("queue")))
                        .withFilterPolicy(filter);
    }

    private HttpHandler handler(YamlValue given) {
        var unused = given.member("deadLetterQueue").ifGiven(this::queue);
        HttpHandler handler = given.applyTo(HttpHandler.at(), HandlerSettings.TABLE);
        return handler.withUrls(handler.urls().stream()
                .map(url -> secrets.inUrl(given.member("url"), url))
                .toList());
    }

    private String queue(YamlValue name) {
        plan.queues().requireKnown(name, name.text());
        return name.text();
    }
}
