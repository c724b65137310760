package io.sluice.client.cli.apply;

import io.sluice.client.cli.support.Cluster;
import java.util.Map;
import java.util.concurrent.Callable;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.Yaml;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code sluice export}. */
@Command(
        name = "export",
        mixinStandardHelpOptions = true,
        description = "Prints the account's queues, topics and streams as a file for sluice apply.")
public final class ExportCommand implements Callable<Integer> {
    @Mixin
    private Cluster cluster;

    @Override
    public Integer call() {
        DumperOptions layout = new DumperOptions();
        layout.setDefaultFlowStyle(DumperOptions.FlowStyle.BLOCK);
        layout.setNonPrintableStyle(DumperOptions.NonPrintableStyle.ESCAPE);
        layout.setIndentWithIndicator(true);
        layout.setIndicatorIndent(2);
        layout.setSplitLines(false);
        return cluster.run((client, out) -> {
            Map<String, Object> resources = new Export(client).all();
            out.print(() -> resources, () -> new Yaml(layout).dump(resources).replaceFirst("\n\\z", ""));
        });
    }
}
