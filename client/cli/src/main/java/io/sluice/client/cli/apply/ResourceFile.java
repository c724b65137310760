package io.sluice.client.cli.apply;

import io.sluice.client.SluiceClient;
import io.sluice.client.SluiceException;
import io.sluice.client.cli.support.Fields;
import io.sluice.client.cli.support.GlobalOptions;
import io.sluice.client.cli.support.Output;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.Set;

/** A YAML file of queues, topics, streams, delivery streams, access keys and quotas. */
public final class ResourceFile {
    private final YamlValue root;

    private ResourceFile(YamlValue root) {
        this.root = root;
    }

    public static ResourceFile read(Path file) throws IOException {
        YamlValue root = YamlValue.read(file);
        root.allowOnly("queues", "topics", "streams", "firehose", "schemas", "keys", "accounts", Home.KEY);
        return new ResourceFile(root);
    }

    /** Checks the whole file, and only then makes and prints each change. */
    public void apply(SluiceClient client, GlobalOptions options, boolean dryRun) {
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
