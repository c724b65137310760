package io.sluice.client.cli.apply;

import io.sluice.api.v1.AdminServiceGrpc;
import io.sluice.client.SluiceClient;
import io.sluice.client.SluiceException;
import io.sluice.client.cli.relocation.Relocations;
import io.sluice.client.cli.support.CommandFailure;
import io.sluice.client.cli.support.ExitCode;
import io.sluice.client.cli.support.Fields;
import io.sluice.client.cli.support.GlobalOptions;
import io.sluice.client.cli.support.Output;
import io.sluice.client.cli.template.Template;
import io.sluice.client.cli.template.TemplateOptions;
import io.sluice.client.cli.template.Translation;
import io.sluice.text.SavedText;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** A file of queues, topics, streams, delivery streams, access keys and quotas, or a template of CloudFormation. */
public final class ResourceFile {
    private final YamlValue document;
    private final TemplateOptions templateOptions;
    private final NoEcho noEcho;

    /** Empty unless it is a template. */
    private final Optional<TemplateOrigin> origin;

    private ResourceFile(
            YamlValue document, TemplateOptions templateOptions, NoEcho noEcho, Optional<TemplateOrigin> origin) {
        this.noEcho = noEcho;
        this.document = document;
        this.templateOptions = templateOptions;
        this.origin = origin;
    }

    public static ResourceFile read(Path file, TemplateOptions templateOptions) throws IOException {
        String text = SavedText.read(file);
        YamlValue root = YamlValue.parse(file, text);
        if (Template.isOne(root.node())) {
            NoEcho noEcho = NoEcho.read(root, templateOptions);
            TemplateOrigin origin = TemplateOrigin.of(file, text + templateOptions.parametersAsText());
            return new ResourceFile(root, templateOptions, noEcho, Optional.of(origin));
        }
        root.allowOnly("queues", "topics", "streams", "firehose", "schemas", "keys", "accounts", Home.KEY);
        root.require(!templateOptions.isAnyGiven(), "is no template of CloudFormation, so it takes no options of one");
        return new ResourceFile(root, templateOptions, NoEcho.NONE, Optional.empty());
    }

    /** Checks the whole file, and only then makes and prints each change. */
    public void apply(SluiceClient client, GlobalOptions options, boolean dryRun) {
        if (origin.isEmpty()) {
            make(plan(document, Optional.empty(), Map.of(), client, options), options.output(), dryRun);
            return;
        }
        try {
            applyTemplate(client, options, dryRun);
        } catch (CommandFailure e) {
            throw new CommandFailure(e.exitCode(), noEcho.hiddenIn(String.valueOf(e.getMessage())));
        }
    }

    private void applyTemplate(SluiceClient client, GlobalOptions options, boolean dryRun) {
        Home home = Home.of(client);
        Ownership ownership = new Ownership(client, origin.orElseThrow(), templateOptions.namesStack());
        Translation byPath = translate(templateOptions.stackOf(document.file()), home);
        Translation translation = ownership
                .earlierStack(byPath)
                .map(stack -> translate(stack, home))
                .orElse(byPath);
        translation.notes().forEach(note -> options.err().println("note: " + noEcho.hiddenIn(note)));
        List<String> omissions = new ArrayList<>(translation.omissions());
        if (!translation.droppedProtections().isEmpty() && !isInDevelopmentMode(client)) {
            omissions.addAll(translation.droppedProtections());
        }
        if (!translation.encryptedStreams().isEmpty() && !acceptsEncryption(client)) {
            omissions.addAll(translation.encryptedStreams());
        }
        omissions.forEach(omission -> options.err().println("not supported: " + noEcho.hiddenIn(omission)));
        if (!omissions.isEmpty() && !templateOptions.allowsOmissions()) {
            throw new CommandFailure(
                    ExitCode.ERROR, "nothing is applied; remove what is not supported, or give --partial for the rest");
        }
        YamlValue file = new YamlValue(document.file(), 1, document.name(), translation.resources());
        Plan plan = plan(file, Optional.of(translation), ownership.claim(translation, file), client, options);
        make(plan, options.output(), dryRun);
        new TemplateReport(translation, home, client.queues(), noEcho, dryRun).print(options.output());
    }

    /** In development mode everybody may ask. */
    private static boolean isInDevelopmentMode(SluiceClient client) {
        try {
            return client.services()
                    .call(AdminServiceGrpc.getListNodesMethod())
                    .getAwsAccess()
                    .equals("DEVELOPMENT");
        } catch (SluiceException.Rejected denied) {
            return false;
        }
    }

    /** One key encrypts all of a cluster's data, so what it says of a queue holds for streams. Every caller may ask. */
    private static boolean acceptsEncryption(SluiceClient client) {
        try {
            var unused = client.definitions().checkQueue("any", Map.of("SqsManagedSseEnabled", "true"), Map.of());
            return true;
        } catch (SluiceException.Rejected refused) {
            return false;
        }
    }

    private Translation translate(String stack, Home home) {
        return Template.translate(
                document.file(),
                Objects.requireNonNull(document.node()),
                templateOptions,
                stack,
                home.account(),
                home.region());
    }

    private Plan plan(
            YamlValue root,
            Optional<Translation> template,
            Map<Translation.Resource, String> marks,
            SluiceClient client,
            GlobalOptions options) {
        Set<String> warnings = new LinkedHashSet<>();
        Plan plan = new Plan(client, root, template, marks, warnings::add);
        Secrets secrets = new Secrets(options.environment());
        // First, because a quota gives new queues their limits, and may make room for them.
        root.member("accounts").members().forEach(new QuotaPlanner(plan, client.accounts())::add);
        Duration timeout = Duration.ofSeconds(Relocations.TIMEOUT_SECONDS);
        Dedication dedication = new Dedication(plan, new Relocations(client, options.err(), timeout));
        new QueuePlanner(plan, client.queues(), dedication).addAll(root.member("queues"));
        root.member("streams").members().forEach(new StreamPlanner(plan, client.streams())::add);
        new FirehosePlanner(plan, client.firehose(), root.member("schemas"), secrets).addAll(root.member("firehose"));
        new TopicPlanner(plan, client.topics(), secrets).addAll(root.member("topics"));
        new KeyPlanner(plan, secrets).addAll(root.member("keys"));
        new PipePlanner(plan, client.pipes(), secrets).addAll(root);
        dedication.addRelocations();
        warnings.forEach(warning -> options.err().println("warning: " + noEcho.hiddenIn(warning)));
        return plan;
    }

    private void make(Plan plan, Output out, boolean dryRun) {
        for (Plan.Change change : plan.changes()) {
            if (!dryRun) {
                make(change);
            }
            if (change.shown()) {
                String description = noEcho.hiddenIn(change.description());
                out.print(
                        () -> Fields.of("change", description, "made", !dryRun),
                        () -> (dryRun ? "would " : "") + description);
            }
        }
        if (plan.changes().stream().noneMatch(Plan.Change::shown) && !out.json()) {
            out.text("nothing to change");
        }
    }

    private static void make(Plan.Change change) {
        try {
            change.action().run();
        } catch (SluiceException.Rejected e) {
            throw change.place().wrong("cannot " + change.description() + ": " + e.getMessage());
        }
    }
}
