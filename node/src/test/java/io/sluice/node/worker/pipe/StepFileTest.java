package io.sluice.node.worker.pipe;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.node.model.ResourceId;
import io.sluice.node.model.stream.Pipe;
import io.sluice.node.model.stream.PipeRoute;
import io.sluice.node.model.stream.PipeTarget;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class StepFileTest {
    private final Pipe pipe =
            Pipe.of("0", "p", new PipeRoute.FromStream(new ResourceId(1), "s", new PipeTarget.Queue("q", "")));
    private final List<Runnable> writes = new ArrayList<>();

    @Test
    void stepsGoOnWhileTheWriterWaitsAndTheNextStartFindsTheRunningOneOnce(@TempDir Path folder) throws IOException {
        try (FileChannel file = FileChannel.open(
                folder.resolve("steps"),
                StandardOpenOption.CREATE,
                StandardOpenOption.READ,
                StandardOpenOption.WRITE)) {
            RunningSteps steps = StepFile.open(file, writes::add);
            steps.begin(pipe, 7).close();
            var unused = steps.begin(pipe, 8);
            assertThat(writes).hasSize(1);

            writes.get(0).run();

            assertThat(StepFile.open(file, writes::add).takeEnded(pipe)).containsExactly(8L);
            assertThat(StepFile.open(file, writes::add).takeEnded(pipe)).isEmpty();
        }
    }
}
