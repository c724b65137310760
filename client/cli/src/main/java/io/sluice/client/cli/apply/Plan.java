package io.sluice.client.cli.apply;

import com.google.common.base.Suppliers;
import io.sluice.client.SluiceClient;
import io.sluice.client.SluiceException;
import io.sluice.client.cli.template.Translation;
import io.sluice.client.cli.template.Translation.Resource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The changes that a file asks for, in an order in which they can be made. Planning changes nothing. */
final class Plan {
    private final SluiceClient client;
    private final List<Change> changes = new ArrayList<>();
    private final Names queues;
    private final Names streams;
    private final Names deliveryStreams;
    private final Consumer<String> warnings;
    private final Supplier<Home> home;
    private final Optional<Home> origin;
    private final Supplier<Optional<Quotas>> quotas;
    private final Optional<Translation> template;
    private final Map<Resource, String> marks;

    /**
     * One line of the output, and the call that makes it true.
     *
     * @param shown false for a template's mark, and for a secret that is set again because it cannot be compared
     */
    record Change(YamlValue place, String description, boolean shown, Runnable action) {}

    /** @param whole false if the key may list only those within its scope */
    record Listing(Set<String> names, boolean whole) {
        static Listing of(SluiceClient client, String kind) {
            List<String> leftOut = new ArrayList<>();
            return new Listing(Set.copyOf(list(client, kind, leftOut::add)), leftOut.isEmpty());
        }
    }

    /** The resources of a kind in the file and in the cluster. A kind that the file does not use is not listed. */
    record Names(String kind, Set<String> declared, Supplier<Listing> existing) {
        Names(String kind, YamlValue section, SluiceClient client) {
            this(
                    kind,
                    section.members().stream().map(YamlValue::name).collect(Collectors.toSet()),
                    Suppliers.memoize(() -> Listing.of(client, kind)));
        }

        boolean exists(String name) {
            return existing.get().names().contains(name);
        }

        void requireKnown(YamlValue place, String name) {
            place.require(
                    declared.contains(name) || exists(name),
                    "neither the file nor the cluster has the " + kind + " " + name);
        }
    }

    /**
     * @param template what the file was made of
     * @param marks the values of {@link TemplateMark#TAG}
     */
    Plan(
            SluiceClient client,
            YamlValue file,
            Optional<Translation> template,
            Map<Resource, String> marks,
            Consumer<String> warnings) {
        this.template = template;
        this.marks = marks;
        this.warnings = warnings;
        this.home = Suppliers.memoize(() -> Home.of(client));
        this.origin = file.member(Home.KEY).ifGiven(Home::read);
        this.client = client;
        this.quotas = Suppliers.memoize(() -> Quotas.read(client, denied -> {}));
        this.queues = new Names("queue", file.member("queues"), client);
        this.streams = new Names("stream", file.member("streams"), client);
        this.deliveryStreams = new Names("firehose", file.member("firehose"), client);
    }

    /** The names of a kind; for a key that may not list them all, those within its scope. */
    static List<String> list(SluiceClient client, String kind, Consumer<String> leftOut) {
        try {
            List<String> listed = switch (kind) {
                case "queue" -> client.queues().listQueues("");
                case "firehose" -> client.firehose().list();
                case "topic" -> client.topics().listTopics();
                default -> client.streams().listStreams();
            };
            return listed.stream().map(Plan::nameOf).toList();
        } catch (SluiceException.Rejected e) {
            if (!e.code().startsWith("AccessDenied") || kind.equals("firehose")) {
                throw e;
            }
            leftOut.accept("the " + kind + "s outside this key's scope");
            return client.overview().names(kind);
        }
    }

    void warn(YamlValue place, String text) {
        warnings.accept(place.about(text));
    }

    /** Tells of settings that differ from their defaults, and that applying the file will not reset. */
    void warnOfUnnamed(YamlValue resource, Map<String, String> current, Attributes named) {
        Set<String> unnamed = new TreeSet<>(Export.settings(current).keySet());
        unnamed.removeAll(named.wanted().keySet());
        unnamed.remove("SqsManagedSseEnabled"); // follows KmsMasterKeyId
        if (!unnamed.isEmpty()) {
            warn(resource, "keeps its " + String.join(", ", unnamed) + ", which the file does not name");
        }
    }

    boolean isOfTemplate() {
        return template.isPresent();
    }

    Grants grants(String kind, String name) {
        return new Grants(
                template.map(one -> one.grants().get(new Resource(kind, name))).orElse(List.of()));
    }

    /** Whether a new queue would get this limit from its account, or the key may not find that out. */
    boolean mayComeFromQuota(String attribute, String value) {
        return quotas.get()
                .map(known -> value.equals(known.ofNewQueues(home().account()).get(attribute)))
                .orElse(true);
    }

    /** A policy or an ARN of the file, as it reads in this cluster. */
    String localized(String text) {
        return origin.map(from -> from.moveTo(home.get(), text)).orElse(text);
    }

    Home home() {
        return home.get();
    }

    /** The end of an ARN or a URL. */
    static String nameOf(String identifier) {
        return identifier.substring(Math.max(identifier.lastIndexOf(':'), identifier.lastIndexOf('/')) + 1);
    }

    SluiceClient client() {
        return client;
    }

    Names queues() {
        return queues;
    }

    Names streams() {
        return streams;
    }

    Names deliveryStreams() {
        return deliveryStreams;
    }

    List<Change> changes() {
        return changes;
    }

    void add(YamlValue place, String description, Runnable action) {
        changes.add(new Change(place, description, true, action));
    }

    void addUnshown(YamlValue place, String description, Runnable action) {
        changes.add(new Change(place, description, false, action));
    }

    /** Adds nothing if the resource has all these tags. */
    void addTags(
            YamlValue place, String kind, Supplier<Map<String, String>> current, Consumer<Map<String, String>> tag) {
        Map<String, String> missing = tags(place, kind);
        if (!missing.isEmpty()) {
            current.get().forEach(missing::remove);
        }
        String what = "tag " + (kind.equals("firehose") ? "delivery stream" : kind) + " " + place.name();
        Set<String> shown = new TreeSet<>(missing.keySet());
        shown.remove(TemplateMark.TAG);
        if (!shown.isEmpty()) {
            add(place, what + ": " + String.join(", ", shown), () -> tag.accept(missing));
        } else if (!missing.isEmpty()) {
            addUnshown(place, what + " with its template", () -> tag.accept(missing));
        }
    }

    Map<String, String> tags(YamlValue resource, String kind) {
        Map<String, String> tags = new TreeMap<>();
        for (YamlValue tag : resource.member("tags").members()) {
            if (!tag.isGiven() && !tag.text().isEmpty()) {
                warn(tag, "gets the text '" + tag.text() + "'; quote it if that is meant");
            }
            tags.put(tag.name(), tag.text());
        }
        Optional.ofNullable(marks.get(new Resource(kind, resource.name())))
                .ifPresent(mark -> tags.put(TemplateMark.TAG, mark));
        return tags;
    }

    /** The ARN of a dead-letter queue, which must be of the caller's account. */
    String deadLetterArn(YamlValue place, String nameOrArn) {
        String name = nameOf(nameOrArn);
        queues.requireKnown(place, name);
        String arn = place.blame(() -> client.definitions().checkQueue(name, implied(name, "FifoQueue"), Map.of()))
                .getIdentifier();
        place.require(
                nameOrArn.equals(name) || nameOrArn.equals(arn),
                "the ARN of that queue is " + arn + "; its name is enough");
        return arn;
    }

    /** What the name of a queue or a topic says. */
    static Map<String, String> implied(String name, String fifoAttribute) {
        return name.endsWith(".fifo") ? Map.of(fifoAttribute, "true") : Map.of();
    }
}
