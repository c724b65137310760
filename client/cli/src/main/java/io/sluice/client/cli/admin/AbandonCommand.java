package io.sluice.client.cli.admin;

import io.sluice.api.v1.AbandonTabletRequest;
import io.sluice.api.v1.PlacementServiceGrpc;
import io.sluice.client.cli.support.Cluster;
import io.sluice.client.cli.support.Fields;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "abandon",
        mixinStandardHelpOptions = true,
        description = "Shows what a tablet held whose majority is gone for good, and gives it up if you confirm.")
final class AbandonCommand implements Callable<Integer> {
    private static final String ADVICE = """
            Nothing was changed. If one more of its nodes can return, start it: then nothing is lost. Otherwise run
            'sluice backup create', which saves what a remaining replica has, and repeat with --accept-data-loss.""";

    @Mixin
    private Cluster cluster;

    @Parameters(paramLabel = "TABLET", description = "Number of a data tablet.")
    private int tablet;

    @Option(names = "--accept-data-loss", description = "Deletes what it held, and begins the tablet again empty.")
    private boolean accepted;

    @Override
    public Integer call() {
        return cluster.run(Duration.ofSeconds(30), (client, out) -> {
            var request = AbandonTabletRequest.newBuilder()
                    .setTabletId(tablet)
                    .setAcceptDataLoss(accepted)
                    .build();
            List<String> losses = client.services()
                    .call(PlacementServiceGrpc.getAbandonTabletMethod(), request)
                    .getLossesList();
            out.print(() -> Fields.of("abandoned", accepted, "losses", losses), () -> text(losses));
        });
    }

    private String text(List<String> losses) {
        return "tablet " + tablet + " held" + (losses.isEmpty() ? " nothing" : ":\n  " + String.join("\n  ", losses))
                + "\n" + (accepted ? "It begins again empty. Remove or replace the lost nodes now." : ADVICE);
    }
}
