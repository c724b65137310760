package io.sluice.client.cli.apply;

import io.sluice.client.SluiceClient;
import io.sluice.client.SluiceException;
import io.sluice.client.cli.support.Fields;
import io.sluice.client.cli.support.GlobalOptions;
import io.sluice.client.cli.support.Output;
import io.sluice.client.cli.template.Template;
import io.sluice.client.cli.template.TemplateOptions;
import io.sluice.client.cli.template.Translation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.Set;
import org.yaml.snakeyaml.nodes.Node;

/** A file of queues, topics, streams, delivery streams, access keys and quotas, or a template of CloudFormation. */
public final class ResourceFile {
    private final YamlValue document;
    private final TemplateOptions templateOptions;

    private ResourceFile(YamlValue document, TemplateOptions templateOptions) {
        this.document = document;
        this.templateOptions = templateOptions;
    }

    public static ResourceFile read(Path file, TemplateOptions templateOptions) throws IOException {
        YamlValue root = YamlValue.read(file);
        if (!Template.isOne(root.node())) {
            root.allowOnly("queues", "topics", "streams", "firehose", "schemas", "keys", "accounts", Home.KEY);
            root.require(
                    !templateOptions.isAnyGiven(), "is no template of CloudFormation, so it takes no options of one");
        }
        return new ResourceFile(root, templateOptions);
    }

    /** Checks the whole file, and only then makes and prints each change. */
    public void apply(SluiceClient client, GlobalOptions options, boolean dryRun) {
        Node node = document.node();
        if (node == null || !Template.isOne(node)) {
            apply(document, client, options, dryRun);
            return;
        }
        Home home = Home.of(client);
        Translation translation =
                Template.translate(document.file(), node, templateOptions, home.account(), home.region());
        translation.notes().forEach(note -> options.err().println("note: " + note));
        apply(new YamlValue(document.file(), 1, document.name(), translation.resources()), client, options, dryRun);
        new TemplateReport(translation, home, client.queues(), dryRun).print(options.output());
    }

    private static void apply(YamlValue root, SluiceClient client, GlobalOptions options, boolean dryRun) {
        Output out = options.output();
        Set<String> warnings = new LinkedHashSet<>();
        Plan plan = new Plan(client, root, warnings::add);
        // First, because a quota gives new queues their limits, and may make room for them.
        root.member("accounts").members().forEach(new QuotaPlanner(plan, client.accounts())::add);
        new QueuePlanner(plan, client.queues()).addAll(root.member("queues"));
        root.member("streams").members().forEach(new StreamPlanner(plan, client.streams())::add);
        new FirehosePlanner(plan, client.firehose(), root.member("schemas")).addAll(root.member("firehose"));
        new TopicPlanner(plan, client.topics()).addAll(root.member("topics"));
        Secrets secrets = new Secrets(System.getenv());
        new KeyPlanner(plan, client.keys(), secrets).addAll(root.member("keys"));
        new PipePlanner(plan, client.pipes(), secrets).addAll(root);
        warnings.forEach(warning -> options.err().println("warning: " + warning));

        for (Plan.Change change : plan.changes()) {
            if (!dryRun) {
                make(change);
            }
            out.print(
                    () -> Fields.of("change", change.description(), "made", !dryRun),
                    () -> (dryRun ? "would " : "") + change.description());
        }
        if (plan.changes().isEmpty() && !out.json()) {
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
