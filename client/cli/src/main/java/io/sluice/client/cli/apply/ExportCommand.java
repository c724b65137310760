package io.sluice.client.cli.apply;

import io.sluice.client.ClientConfig;
import io.sluice.client.Transports;
import io.sluice.client.cli.support.Cluster;
import io.sluice.client.cli.support.CommandFailure;
import io.sluice.client.cli.support.ExitCode;
import io.sluice.client.transport.Transport;
import java.math.BigDecimal;
import java.util.Map;
import java.util.concurrent.Callable;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.representer.Representer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code sluice export}. */
@Command(
        name = "export",
        mixinStandardHelpOptions = true,
        description = {
            "Prints the account's queues, topics and streams, and all quotas, as a file for sluice apply.",
            "Exits with 4 if the account has something that the file cannot hold."
        })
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
            ClientConfig config = cluster.global().connection();
            try (Transport transport = Transports.open(config, config.addresses())) {
                Omissions omissions = new Omissions(
                        transport,
                        config.callTimeout(),
                        warning -> cluster.err().println("warning: " + warning));
                Map<String, Object> resources = new Export(client, omissions).all();
                out.print(
                        () -> resources,
                        () -> new Yaml(new Decimals(layout), layout)
                                .dump(resources)
                                .replaceFirst("\n\\z", ""));
                if (omissions.count() > 0) {
                    throw new CommandFailure(
                            ExitCode.CONDITION, "the file is not complete: it lacks what the warnings above name");
                }
            }
        });
    }

    /** Writes 5.0 as such, where SnakeYAML would write {@code !!float '5'}. */
    private static final class Decimals extends Representer {
        Decimals(DumperOptions layout) {
            super(layout);
            representers.put(
                    BigDecimal.class,
                    number -> representScalar(Tag.FLOAT, number + (((BigDecimal) number).scale() == 0 ? ".0" : "")));
        }
    }
}
