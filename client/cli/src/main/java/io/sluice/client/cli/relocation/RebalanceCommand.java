package io.sluice.client.cli.relocation;

import io.sluice.api.v1.PlacementServiceGrpc;
import io.sluice.api.v1.PlanRelocationsRequest;
import io.sluice.api.v1.PlanRelocationsResponse;
import io.sluice.api.v1.ProposedRelocation;
import io.sluice.api.v1.RelocateQueueRequest;
import io.sluice.api.v1.TabletLoad;
import io.sluice.client.cli.support.Cluster;
import io.sluice.client.cli.support.Fields;
import io.sluice.client.cli.support.Output;
import io.sluice.client.cli.support.Seconds;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code sluice queue rebalance}. */
@Command(
        name = "rebalance",
        mixinStandardHelpOptions = true,
        description = {
            "Measures the load of the tablets, and lists the relocations that would even it out.",
            "A message counts when it enters or leaves a queue, and when a topic or a stream gets it."
        })
public final class RebalanceCommand implements Callable<Integer> {
    @Mixin
    private Cluster cluster;

    @Option(names = "--apply", description = "Also makes them, one at a time. Stops at the first that fails.")
    private boolean apply;

    @Option(
            names = "--measure",
            paramLabel = "SECONDS",
            defaultValue = "5",
            description = "For how long to measure, 1 to 15 (default: ${DEFAULT-VALUE}).",
            converter = Seconds.class)
    private int measureSeconds;

    @Mixin
    private RelocationWait wait;

    @Override
    public Integer call() {
        if (measureSeconds < 1) {
            throw new IllegalArgumentException("--measure is at least one second");
        }
        return cluster.run(RelocationWait.CALL, (client, out) -> {
            var request = PlanRelocationsRequest.newBuilder().setMeasureSeconds(measureSeconds);
            var plan = client.services().call(PlacementServiceGrpc.getPlanRelocationsMethod(), request.build());
            if (!out.json()) {
                out.text(text(plan));
            }
            if (apply) {
                plan.getRelocationsList().forEach(one -> make(one, wait.relocations(client, cluster), out));
            }
            if (out.json()) {
                out.object(object(plan));
            }
        });
    }

    /** With JSON, the lines go with the progress, so that a failure still leaves a record of what was done. */
    private void make(ProposedRelocation proposed, Relocations relocations, Output out) {
        var request = RelocateQueueRequest.newBuilder()
                .setQueue(proposed.getQueueArn())
                .setTabletId(proposed.getToTabletId());
        relocations.relocate(request.build());
        String done = "queue " + proposed.getQueueName() + " is on tablet " + proposed.getToTabletId();
        if (out.json()) {
            cluster.err().println(done);
        } else {
            out.text(done);
        }
    }

    private String text(PlanRelocationsResponse plan) {
        List<String> parts = new ArrayList<>();
        parts.add(Output.table(
                List.of("TABLET", "MESSAGES/S", "OF TOPICS AND STREAMS", "AFTERWARDS"),
                plan.getTabletsList().stream()
                        .map(one -> cells(
                                one.getTabletId() + (one.getDedicated() ? " (dedicated)" : ""),
                                one.getMessagesPerSecond(),
                                one.getFixedPerSecond(),
                                one.getPlannedPerSecond()))
                        .toList()));
        if (plan.getRelocationsCount() == 0) {
            parts.add("no relocation would help" + (plan.getAdviceCount() == 0 ? "" : " now"));
        } else {
            parts.add(Output.table(
                    List.of("QUEUE", "ACCOUNT", "MESSAGES/S", "FROM", "TO"),
                    plan.getRelocationsList().stream()
                            .map(one -> cells(
                                    one.getQueueName(),
                                    one.getAccount(),
                                    one.getMessagesPerSecond(),
                                    one.getFromTabletId(),
                                    one.getToTabletId()))
                            .toList()));
            if (!apply) {
                parts.add("nothing was changed; to relocate, run: sluice queue rebalance --apply");
            }
        }
        parts.addAll(plan.getAdviceList());
        return String.join("\n\n", parts);
    }

    private static List<String> cells(Object... values) {
        return Stream.of(values).map(String::valueOf).toList();
    }

    private Map<String, Object> object(PlanRelocationsResponse plan) {
        Map<String, Object> object = Fields.of(
                "tablets",
                        plan.getTabletsList().stream()
                                .map(RebalanceCommand::object)
                                .toList(),
                "relocations",
                        plan.getRelocationsList().stream()
                                .map(RebalanceCommand::object)
                                .toList());
        object.putAll(Fields.of("advice", plan.getAdviceList(), "made", apply));
        return object;
    }

    private static Map<String, Object> object(TabletLoad load) {
        Map<String, Object> object = Fields.of("tablet_id", load.getTabletId(), "dedicated", load.getDedicated());
        object.putAll(Fields.of(
                "messages_per_second", load.getMessagesPerSecond(),
                "fixed_per_second", load.getFixedPerSecond(),
                "planned_per_second", load.getPlannedPerSecond()));
        return object;
    }

    private static Map<String, Object> object(ProposedRelocation proposed) {
        Map<String, Object> object = Fields.of("name", proposed.getQueueName(), "account", proposed.getAccount());
        object.putAll(Fields.of(
                "messages_per_second", proposed.getMessagesPerSecond(),
                "from_tablet_id", proposed.getFromTabletId(),
                "to_tablet_id", proposed.getToTabletId()));
        return object;
    }
}
