package io.sluice.client.cli.account;

import io.sluice.client.cli.support.Cluster;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code sluice largest}. */
@Command(
        name = "largest",
        mixinStandardHelpOptions = true,
        description = {
            "Lists the queues, topics and streams that store the most, of all accounts.",
            "Sizes are those on one replica, without the tier."
        })
public final class LargestCommand implements Callable<Integer> {
    private static final int LIMIT_MAX = 500;

    @Mixin
    private Cluster cluster;

    @Option(names = "--account", paramLabel = "ACCOUNT", description = "Only those of this account: twelve digits.")
    private String account = "";

    @Option(names = "--limit", paramLabel = "N", defaultValue = "20", description = "How many, 1 to 500 (default: 20).")
    private int limit;

    @Override
    public Integer call() {
        if (limit < 1 || limit > LIMIT_MAX) {
            throw new IllegalArgumentException("--limit must be from 1 to " + LIMIT_MAX);
        }
        return cluster.run((client, out) -> {
            LargestView view = new LargestView(client.accounts().largest(account, limit));
            out.print(view::object, view::text);
        });
    }
}
