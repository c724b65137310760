package io.sluice.client.cli.saved;

import io.sluice.api.v1.QueueServiceGrpc;
import io.sluice.client.SluiceClient;
import io.sluice.client.SluiceException;
import io.sluice.client.cli.support.BodyText;
import io.sluice.client.cli.support.Cluster;
import io.sluice.client.cli.support.Fields;
import io.sluice.client.cli.support.Output;
import io.sluice.text.SavedText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.TypeConversionException;

/** {@code sluice msg import}. */
@Command(
        name = "import",
        mixinStandardHelpOptions = true,
        description = {
            "Sends the messages of a file, in its order. Reads what 'msg export' writes, and what 'consume', 'receive'"
                    + " and 'stream get' write with -o json.",
            "Stops at the first bad record, and names its line. Run it again after that, or after an interruption:"
                    + " for 7 days the queue recognizes each message that it got, even if that was consumed since."
                    + " A purge ends that."
        })
public final class ImportCommand implements Callable<Integer> {
    private static final int PARALLEL_BATCHES = 8;

    @Mixin
    private Cluster cluster;

    @Parameters(index = "0", paramLabel = "QUEUE", description = "Name or URL of the queue.")
    private String queue;

    @Parameters(index = "1", arity = "0..1", paramLabel = "FILE", description = "The file (default: stdin).")
    private String file = "-";

    @Option(
            names = "--again",
            paramLabel = "LABEL",
            description = "Also sends the messages that were imported before. To continue such an import, give the"
                    + " same LABEL, which is any text.")
    private String label = "";

    @Option(
            names = "--drop",
            paramLabel = "PART",
            split = ",",
            converter = PartName.class,
            description = "Leaves these parts of the messages out: ${COMPLETION-CANDIDATES}. Without it, a message that"
                    + " the queue cannot hold is refused, and one whose lifetime is over is skipped.")
    private Set<ImportTarget.Part> dropped = EnumSet.noneOf(ImportTarget.Part.class);

    @Option(
            names = "--parallel",
            description = "Sends several batches at once, and keeps the order only within each message group.")
    private boolean parallel;

    /** Picocli's own error would list the names of the constants. */
    static final class PartName implements ITypeConverter<ImportTarget.Part> {
        @Override
        public ImportTarget.Part convert(String text) {
            List<ImportTarget.Part> parts = List.of(ImportTarget.Part.values());
            return parts.stream()
                    .filter(part -> part.toString().equals(text))
                    .findFirst()
                    .orElseThrow(() -> new TypeConversionException("'" + text + "' is none of " + parts));
        }
    }

    @Override
    public Integer call() throws IOException {
        if (file.equals("-")) {
            return cluster.run((client, out) -> send(client, out, BodyText.STDIN, System.in));
        }
        try (InputStream in = SavedText.open(Path.of(file))) {
            return cluster.run((client, out) -> send(client, out, file, in));
        }
    }

    private void send(SluiceClient client, Output out, String name, InputStream in) throws IOException {
        ImportTarget target =
                ImportTarget.of(Output.name(queue), client.queues().attributes(queue, List.of("All")), dropped);
        ImportBatches batches = new ImportBatches(
                request -> client.services()
                        .call(
                                QueueServiceGrpc.getSendMessageBatchMethod(),
                                request.setQueueUrl(queue).build()),
                name,
                parallel ? PARALLEL_BATCHES : 1);
        Import run = new Import(target, batches, label, InstantSource.system());
        try {
            run.run(name, in);
        } catch (IOException | SluiceException e) {
            cluster.err()
                    .println("sluice: the import stopped with " + summary(batches, run)
                            + "; repeat it once the error is mended, and nothing is sent twice");
            throw e;
        }
        out.print(
                () -> Fields.of(
                        "sent", batches.sent(), "already_imported", batches.replayed(), "expired", run.expired()),
                () -> summary(batches, run));
        if (batches.replayed() > 0) {
            cluster.err()
                    .println("sluice: those already imported may have been consumed or deleted since;"
                            + " to send all messages once more, add --again with a new label");
        }
        if (run.expired() > 0) {
            cluster.err().println("sluice: expired messages were skipped; to send them, add --drop lifetime");
        }
    }

    private static String summary(ImportBatches batches, Import run) {
        return batches.sent() + " sent, " + batches.replayed() + " already imported"
                + (run.expired() > 0 ? ", " + run.expired() + " expired" : "");
    }
}
