package io.sluice.client.cli.queue;

import io.sluice.client.cli.support.Output;
import picocli.CommandLine.Parameters;

/** The positional parameter that names the queue. */
final class NamedQueue {
    @Parameters(index = "0", paramLabel = "QUEUE", description = "Name or URL of the queue.")
    private String nameOrUrl;

    /** Returns the argument as typed. */
    String nameOrUrl() {
        return nameOrUrl;
    }

    /** Returns the queue name without the rest of a URL. */
    String name() {
        return Output.name(nameOrUrl);
    }
}
