package io.sluice.client.cli.support;

import io.sluice.client.SluiceClient;
import io.sluice.client.SluiceException;
import java.io.PrintWriter;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/**
 * Picocli mixin that connects a command to the cluster with the inherited global options, and closes the client at the
 * end. It adds no options.
 */
@Command // Picocli accepts only annotated classes as mixins.
public final class Cluster {
    @Spec(Spec.Target.MIXEE)
    private CommandSpec command;

    /** Code that uses a client and prints its results; {@code X} is an additional checked exception. */
    public interface Work<X extends Exception> {
        void with(SluiceClient client, Output out) throws X;
    }

    /** Like {@link Work}, but returns the exit code. */
    public interface Inquiry<X extends Exception> {
        int with(SluiceClient client, Output out) throws X;
    }

    /** Runs {@code work} and returns {@link ExitCode#OK}. */
    public <X extends Exception> int run(Work<X> work) throws X {
        return call((client, out) -> {
            work.with(client, out);
            return ExitCode.OK;
        });
    }

    /** Runs {@code work} with another call timeout, for calls that take longer than usual. */
    public <X extends Exception> int run(Duration callTimeout, Work<X> work) throws X {
        return call(callTimeout, (client, out) -> {
            work.with(client, out);
            return ExitCode.OK;
        });
    }

    /** Runs {@code inquiry} and returns its exit code. */
    public <X extends Exception> int call(Inquiry<X> inquiry) throws X {
        global().requireListener();
        try (SluiceClient client = global().open()) {
            return inquiry.with(client, global().output());
        }
    }

    /** Runs {@code inquiry} with another call timeout. */
    public <X extends Exception> int call(Duration callTimeout, Inquiry<X> inquiry) throws X {
        global().requireListener();
        return await(global().callTimeout(callTimeout), inquiry);
    }

    /** Runs {@code inquiry} without first checking that a node listens, for a cluster that may still be starting. */
    public <X extends Exception> int await(Duration callTimeout, Inquiry<X> inquiry) throws X {
        try (SluiceClient client = global().open(callTimeout)) {
            return inquiry.with(client, global().output());
        }
    }

    public PrintWriter err() {
        return global().err();
    }

    public GlobalOptions global() {
        return GlobalOptions.of(command);
    }

    /** Warns if readers of a resource, given by its name, URL or ARN, have lately met data that they cannot read. */
    public void warnIfUnreadable(SluiceClient client, String kind, String resource) {
        try {
            client.overview()
                    .readFailure(kind, resource.replaceFirst(".*[:/]", ""))
                    .ifPresent(reason -> err().println("warning: " + reason));
        } catch (SluiceException expected) {
            // The description is complete without the warning.
        }
    }
}
