package io.sluice.node.machine.stream;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.node.command.Command;
import io.sluice.node.command.ConsumerCommand;
import io.sluice.node.command.Entry;
import io.sluice.node.fixture.MemoryStore;
import io.sluice.node.machine.Machine;
import io.sluice.node.machine.PayloadFilter;
import io.sluice.node.machine.assembly.Machines;
import io.sluice.node.model.RequestId;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.stream.Pipe;
import io.sluice.node.model.stream.PipeRoute;
import io.sluice.node.model.stream.PipeTarget;
import io.sluice.node.state.Keys;
import io.sluice.node.state.stream.StreamTables;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Who can change the reason of a pause that a restore has made. Format 15 has such pauses too. */
final class RestoredPipeTest {
    private static final Pipe PIPE = Pipe.of(
                    "0", "p", new PipeRoute.FromStream(new ResourceId(1), "s", new PipeTarget.Queue("q", "")))
            .withState(true, Pipe.RESTORED);
    private static final Keys.TextIn KEY = new Keys.TextIn(PIPE.source(), PIPE.group());

    @ParameterizedTest
    @CsvSource({"15, broken", "16, paused by a restore"})
    void anErrorLeavesIt(int format, String reason) {
        assertThat(after(format, new ConsumerCommand.ReportPipe(PIPE.source(), PIPE.group(), "broken")))
                .isEqualTo(PIPE.withState(true, reason));
    }

    @ParameterizedTest
    @CsvSource({"15, paused by a restore", "16, ''"})
    void aUserTakesItOver(int format, String reason) {
        assertThat(after(format, new ConsumerCommand.PausePipe(PIPE.source(), PIPE.group(), true)))
                .isEqualTo(PIPE.withState(true, reason));
    }

    private static Pipe after(int format, Command command) {
        Machine machine = Machines.create(PayloadFilter.Maker.UNSEALED, format);
        MemoryStore store = new MemoryStore();
        store.write(tx -> {
            tx.put(StreamTables.PIPES, KEY, PIPE);
            return machine.apply(tx, 1, 1, new Entry(1, List.of(new Entry.Item(RequestId.NONE, command))));
        });
        return store.read(view -> view.get(StreamTables.PIPES, KEY)).orElseThrow();
    }
}
