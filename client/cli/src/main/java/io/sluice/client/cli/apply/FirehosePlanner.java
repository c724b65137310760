package io.sluice.client.cli.apply;

import io.sluice.api.v1.DeliveryDestination;
import io.sluice.api.v1.DeliveryStreamDescription;
import io.sluice.client.FirehoseClient;
import io.sluice.client.StartPosition;
import io.sluice.client.cli.firehose.DestinationSettings;
import io.sluice.client.cli.stream.ReadCommand;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Plans the sections {@code schemas} and {@code firehose}. A setting that the file leaves out gets its default. */
record FirehosePlanner(Plan plan, FirehoseClient firehose, YamlValue schemas, Secrets secrets) {
    static final String ACCESS_KEY = "accessKey";
    private static final String URL = "url";

    void addAll(YamlValue section) {
        Map<String, String> stored = schemas.isGiven() ? firehose.schemas() : Map.of();
        for (YamlValue schema : schemas.members()) {
            schema.require(!schema.text().isEmpty(), "needs columns, such as: id bigint, page string");
            schema.blame(() -> firehose.putSchema(schema.name(), schema.text(), true));
            if (!schema.text().equals(stored.get(schema.name()))) {
                plan.add(
                        schema,
                        "store schema " + schema.name(),
                        () -> firehose.putSchema(schema.name(), schema.text(), false));
            }
        }
        section.members().forEach(this::add);
    }

    private void add(YamlValue given) {
        given.allowOnly(Stream.concat(
                        Stream.of("stream", "from", "tags", ACCESS_KEY), DestinationSettings.IN_FILES.keys().stream())
                .toArray(String[]::new));
        String name = given.name();
        String stream = given.member("stream").ifGiven(YamlValue::text).orElse("");
        given.member("from").require(!stream.isEmpty() || !given.member("from").isGiven(), "needs a stream");
        DestinationSettings wanted = read(given);
        Optional<String> accessKey = accessKey(given);
        accessKey.ifPresent(key -> given.member(ACCESS_KEY).blame(() -> wanted.set(ACCESS_KEY, key)));
        Optional<String> url = given.member(URL).ifGiven(value -> secrets.inUrl(value, value.text()));
        // The cluster refuses a mask in a new URL, and so in a dry run.
        url.ifPresent(text -> wanted.set(URL, text.replace(Secrets.MASK, "secret")));
        var request = wanted.creation(name, stream.isEmpty() ? "" : streamArn(given.member("stream")));
        plan.tags(given, "firehose")
                .forEach((key, value) -> request.addTagsBuilder().setKey(key).setValue(value));
        given.blame(() -> firehose.create(request.clone().setDryRun(true).build()));
        url.ifPresent(text -> wanted.set(URL, text));
        if (plan.deliveryStreams().exists(name)) {
            DeliveryStreamDescription found = firehose.describe(name);
            given.require(
                    DestinationSettings.streamOf(found).equals(stream), "its source cannot change; delete it first");
            addChanges(given, found, wanted);
            accessKey.ifPresent(key -> plan.addUnshown(
                    given, "set the access key of " + name, () -> change(name, wanted, Map.of(ACCESS_KEY, key))));
            return;
        }
        given.member(URL).require(!url.orElse("").contains(Secrets.MASK), Secrets.URL_NEEDS_SECRETS);
        YamlValue from = given.member("from");
        StartPosition start = from.blame(
                () -> ReadCommand.position(from.ifGiven(YamlValue::text).orElse("oldest"), ""));
        plan.add(
                given,
                "create delivery stream " + name,
                stream.isEmpty()
                        ? () -> firehose.create(request.build())
                        : () -> firehose.create(request.build(), start));
    }

    private Optional<String> accessKey(YamlValue given) {
        YamlValue key = given.member(ACCESS_KEY);
        key.require(!key.isGiven() || given.member("url").isGiven(), "needs a url");
        return secrets.isKept(key, plan.deliveryStreams().exists(given.name()))
                ? Optional.empty()
                : key.ifGiven(secrets::expanded);
    }

    private void addChanges(YamlValue given, DeliveryStreamDescription found, DestinationSettings wanted) {
        String name = given.name();
        Map<String, Object> changes = wanted.values();
        new DestinationSettings(found.getDestinations(0)).values().forEach(changes::remove);
        if (!given.member(DestinationSettings.TIME_FORMATS).isGiven()) {
            // They may have been set by the API, and without them times would be read otherwise.
            changes.remove(DestinationSettings.TIME_FORMATS);
        }
        if (changes.containsKey(URL)) {
            String url = String.valueOf(changes.get(URL));
            given.member(URL).require(!url.contains(Secrets.MASK), Secrets.URL_NEEDS_SECRETS);
            String listed = found.getDestinations(0)
                    .getHttpEndpointDestinationDescription()
                    .getEndpointConfiguration()
                    .getUrl();
            if (Secrets.fits(listed, url)) {
                changes.remove(URL);
                plan.addUnshown(given, "set the URL of " + name, () -> change(name, wanted, Map.of(URL, url)));
            }
        }
        if (!changes.isEmpty()) {
            plan.add(
                    given,
                    "change delivery stream " + name + ": " + String.join(", ", changes.keySet()),
                    () -> change(name, wanted, changes));
        }
        plan.addTags(given, "firehose", () -> firehose.tags(name), missing -> firehose.tag(name, missing));
        if (found.getPaused()) {
            plan.warn(given, "is paused, and stays so");
        }
    }

    /** Keeps the settings that no file can hold. It reads them again, because a schema may just have changed. */
    private void change(String name, DestinationSettings wanted, Map<String, Object> changes) {
        DeliveryStreamDescription found = firehose.describe(name);
        DeliveryDestination before = found.getDestinations(0);
        if (before.hasHttpEndpointDestinationDescription() != wanted.build().hasHttpEndpointDestinationDescription()) {
            firehose.replace(found, wanted.build());
            return;
        }
        DestinationSettings changed = new DestinationSettings(before);
        changes.forEach((key, value) -> changed.set(key, value.toString()));
        if (changes.containsKey(DestinationSettings.TIME_FORMATS)) {
            changed.setTimeFormats(wanted.timeFormats());
        }
        if (changes.containsKey("schema")) {
            changed.setSchema(
                    String.valueOf(changes.get("schema")),
                    String.valueOf(wanted.values().get("columns")));
        }
        firehose.replace(found, changed.build());
    }

    private DestinationSettings read(YamlValue given) {
        YamlValue schema = given.member("schema");
        given.member("bucket").require(given.member("bucket").isGiven(), "is missing");
        schema.require(!schema.isGiven() || !given.member("columns").isGiven(), "give a schema or columns, not both");
        given.members().stream()
                .filter(value -> value.name().matches("columns|schema"))
                .forEach(value -> value.require(
                        value.isGiven() && !value.text().isBlank(),
                        "is empty; remove it if the records are to be written as lines and not as Parquet"));
        DestinationSettings settings = given.applyTo(
                DestinationSettings.defaults(given.name(), given.member("url").isGiven()),
                DestinationSettings.IN_FILES);
        // The cluster does not have the file's schemas yet.
        schema.ifGiven(name -> schemas.member(name.text()))
                .filter(YamlValue::isGiven)
                .ifPresent(declared -> settings.setSchema(declared.name(), declared.text()));
        return settings;
    }

    private String streamArn(YamlValue stream) {
        plan.streams().requireKnown(stream, stream.text());
        return plan.client()
                .definitions()
                .checkStream(stream.text(), 1, Map.of())
                .getIdentifier();
    }
}
