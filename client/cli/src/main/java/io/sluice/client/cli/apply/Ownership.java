package io.sluice.client.cli.apply;

import io.sluice.client.HttpHandler;
import io.sluice.client.PipeClient;
import io.sluice.client.SluiceClient;
import io.sluice.client.cli.support.CommandFailure;
import io.sluice.client.cli.support.ExitCode;
import io.sluice.client.cli.template.Translation;
import io.sluice.client.cli.template.Translation.Resource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Keeps a template from changing the resources and pipes of another. It only reads the cluster. */
final class Ownership {
    private static final int TAGS_MAX = 50;

    private final SluiceClient client;
    private final TemplateOrigin origin;

    /** Whoever gives {@code --stack} says whose resources these are, as on AWS. */
    private final boolean named;

    private final Map<String, Set<String>> namesByKind = new HashMap<>();
    private final Map<Resource, Map<String, String>> tags = new HashMap<>();

    Ownership(SluiceClient client, TemplateOrigin origin, boolean named) {
        this.client = client;
        this.origin = origin;
        this.named = named;
    }

    /** The stack that the template had under another file's or folder's name, if a resource with a fixed name tells. */
    Optional<String> earlierStack(Translation template) {
        return template.declared().stream()
                .flatMap(resource -> markOf(resource).stream())
                .filter(mark -> !named && !mark.named() && !mark.stack().equals(stackOf(template)))
                .filter(mark -> origin.match(mark, template.description()) != TemplateOrigin.Match.OTHER)
                .map(TemplateMark::stack)
                .findFirst();
    }

    /**
     * Returns the tag that each declared resource gets, if it has room for one.
     *
     * @param file the template's resource file
     */
    Map<Resource, String> claim(Translation template, YamlValue file) {
        Map<Resource, String> marks = new HashMap<>();
        for (Resource resource : template.declared()) {
            YamlValue place = file.member(resource.section()).member(resource.name());
            Optional<TemplateMark> earlier = markOf(resource);
            earlier.ifPresent(mark -> requireOwn(template, place, resource, mark));
            Set<String> keys = new HashSet<>(tagsOf(resource).keySet());
            place.member("tags").members().forEach(tag -> keys.add(tag.name()));
            keys.add(TemplateMark.TAG);
            if (keys.size() <= TAGS_MAX) {
                marks.put(
                        resource,
                        origin.mark(stackOf(template), named, template.description(), earlier)
                                .value());
            }
        }
        for (String kind : List.of("queue", "stream")) {
            for (YamlValue source : file.member(kind + "s").members()) {
                requireSameHandlers(template, source, new Resource(kind, source.name()));
            }
        }
        template.switchedOff().forEach(this::requireStopped);
        return marks;
    }

    private void requireOwn(Translation template, YamlValue place, Resource resource, TemplateMark mark) {
        String owner = "this " + resource.kind() + " belongs to the stack " + mark.stack() + " of " + mark.file();
        String ifSame = "If it is the same, give --stack " + mark.stack();
        place.require(
                mark.stack().equals(stackOf(template)),
                owner + ". If that is another application or stage, rename the " + resource.kind()
                        + ", or take it over by removing its tag " + TemplateMark.TAG + ". " + ifSame);
        place.require(
                named || origin.match(mark, template.description()) != TemplateOrigin.Match.OTHER,
                owner + ". If that is another application, give this one its own name with --stack NAME. " + ifSame);
    }

    /** Pipes have no tags. So only a source that is surely the template's own lets their messages go elsewhere. */
    private void requireSameHandlers(Translation template, YamlValue place, Resource source) {
        List<YamlValue> given = place.member("pipes").members();
        if (named || given.isEmpty() || (template.declared().contains(source) && isSurelyOwn(template, source))) {
            return;
        }
        for (PipeClient.Info running : pipesOf(source)) {
            YamlValue pipe = place.member("pipes").member(running.definition().name());
            Optional<List<String>> urls = running.definition().handler().map(HttpHandler::urls);
            pipe.require(
                    !pipe.isGiven()
                            || urls.equals(
                                    Optional.of(List.of(pipe.member("url").text()))),
                    "the pipe " + pipe.name() + " of the " + source + " calls another URL. If it serves another"
                            + " application, give this one its own name with --stack NAME. To change its URL, give"
                            + " --stack " + template.stack());
        }
    }

    private boolean isSurelyOwn(Translation template, Resource resource) {
        return markOf(resource)
                .filter(mark -> origin.match(mark, template.description()) == TemplateOrigin.Match.SAME)
                .isPresent();
    }

    /** No file pauses or resumes a pipe, because that would undo what an operator has done. */
    private void requireStopped(Resource source, String pipe) {
        if (pipesOf(source).stream()
                .anyMatch(running ->
                        !running.paused() && running.definition().name().equals(pipe))) {
            throw new CommandFailure(
                    ExitCode.ERROR,
                    "the template switches off an event source whose pipe runs; first run: sluice %s pipe pause %s %s"
                            .formatted(source.kind(), source.name(), pipe));
        }
    }

    private static String stackOf(Translation template) {
        return template.stack().substring(0, Math.min(template.stack().length(), TemplateMark.STACK_CHARS_MAX));
    }

    private List<PipeClient.Info> pipesOf(Resource source) {
        if (!exists(source)) {
            return List.of();
        }
        return client.pipes()
                .list(
                        source.kind().equals("queue")
                                ? PipeClient.Source.ofQueue(source.name())
                                : PipeClient.Source.ofStream(source.name()));
    }

    private Optional<TemplateMark> markOf(Resource resource) {
        return TemplateMark.parse(tagsOf(resource).getOrDefault(TemplateMark.TAG, ""));
    }

    private Map<String, String> tagsOf(Resource resource) {
        if (!exists(resource)) {
            return Map.of();
        }
        return tags.computeIfAbsent(resource, any -> switch (resource.kind()) {
            case "queue" -> client.queues().tags(resource.name());
            case "topic" -> client.topics().tags(resource.name());
            case "stream" -> client.streams().tags(resource.name());
            default -> client.firehose().tags(resource.name());
        });
    }

    private boolean exists(Resource resource) {
        return namesByKind
                .computeIfAbsent(resource.kind(), kind -> Set.copyOf(Plan.list(client, kind, narrowed -> {})))
                .contains(resource.name());
    }
}
