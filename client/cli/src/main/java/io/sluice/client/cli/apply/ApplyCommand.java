package io.sluice.client.cli.apply;

import io.sluice.client.cli.support.Cluster;
import io.sluice.client.cli.template.TemplateOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code sluice apply}. */
@Command(
        name = "apply",
        mixinStandardHelpOptions = true,
        description = {
            "Creates and changes the queues, topics, streams, keys and quotas of a YAML file.",
            "What the file does not name stays as it is. sluice export writes such a file. It also takes a template of CloudFormation or SAM."
        })
public final class ApplyCommand implements Callable<Integer> {
    @Mixin
    private Cluster cluster;

    @Parameters(paramLabel = "FILE", description = "The resources.")
    private Path file;

    @Option(names = "--dry-run", description = "Only check the file, and print what would change.")
    private boolean dryRun;

    @Mixin
    private TemplateOptions template;

    @Override
    public Integer call() throws IOException {
        ResourceFile resources = ResourceFile.read(file, template);
        return cluster.run((client, out) -> resources.apply(client, cluster.global(), dryRun));
    }
}
