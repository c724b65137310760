package io.sluice.node.golden;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.node.model.Creator;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.stream.Pipe;
import io.sluice.node.model.stream.PipeHandler;
import io.sluice.node.model.stream.PipeLink;
import io.sluice.node.model.stream.PipeOwner;
import io.sluice.node.model.stream.PipeRoute;
import io.sluice.node.model.stream.PipeTarget;
import io.sluice.node.state.stream.StreamTables;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The codec of pipes is written by hand. Each kind keeps the bytes that it was first stored with. */
final class PipeCodecTest {
    private static final ResourceId SOURCE = new ResourceId(1);

    /** The source, the account and the name. */
    private static final String BEGINNING = "08011201301a0173220170";

    static Stream<Arguments> stored() {
        var settings = new PipeHandler(List.of("u"), "f", "c", 1, 2, 3, 4, 5, "d");
        var handler = new PipeTarget.Handler(settings, "k", "f");
        Pipe withState = ofStream(new PipeTarget.Queue("q", ""))
                .withState(true, "e")
                .afterEndAt(7)
                .takenOverBy(Optional.of(new Creator("a", "n", "s", "c", "d", "o")));
        return Stream.of(
                Arguments.of(ofStream(new PipeTarget.Queue("q", "f")), "2a0171320166"),
                Arguments.of(ofStream(handler), "32016642160a01751201661a0163200128023003380440054a01644a016b"),
                Arguments.of(ofQueue(handler), "320166380142160a01751201661a0163200128023003380440054a01644a016b"),
                Arguments.of(ofQueue(new PipeLink("r", "q", false, 0)), "380172060a0172120171"),
                Arguments.of(ofQueue(new PipeLink("r", "q", true, 9)), "3801720a0a017212017118012009"),
                Arguments.of(ofStream(new PipeOwner(ResourceKind.DELIVERY_STREAM, "i", 2)), "620708061201691802"),
                Arguments.of(ofStream(new PipeOwner(ResourceKind.CHANNEL, "i", 2)), "620708081201691802"),
                Arguments.of(ofStream(new PipeOwner(ResourceKind.STREAM_QUEUE, "i", 2)), "620708071201691802"),
                Arguments.of(withState, "2a017150015a01656a01077a120a016112016e1a01732201632a016432016f"));
    }

    @ParameterizedTest
    @MethodSource("stored")
    void eachKindKeepsItsBytes(Pipe pipe, String hex) {
        byte[] bytes = HexFormat.of().parseHex(BEGINNING + hex);

        assertThat(StreamTables.PIPES.rows().encode(pipe)).isEqualTo(bytes);
        assertThat(StreamTables.PIPES.rows().decode(bytes)).isEqualTo(pipe);
    }

    @Test
    void eachTargetHasItsBytesHere() {
        assertThat(stored().<Class<?>>map(one -> ((Pipe) one.get()[0]).target().getClass()))
                .containsAll(Records.family(PipeTarget.class));
    }

    @Test
    void eachRouteSurvivesWithAnyValues() {
        Records records = new Records(RandomValues.random(new Random(1)));
        for (int round = 0; round < 200; round++) {
            Records.family(PipeTarget.OfStream.class)
                    .forEach(type -> survives(ofStream((PipeTarget.OfStream) records.of(type))));
            Records.family(PipeTarget.OfQueue.class)
                    .forEach(type -> survives(ofQueue((PipeTarget.OfQueue) records.of(type))));
        }
    }

    private static void survives(Pipe pipe) {
        byte[] bytes = StreamTables.PIPES.rows().encode(pipe);
        assertThat(StreamTables.PIPES.rows().decode(bytes)).isEqualTo(pipe);
    }

    private static Pipe ofStream(PipeTarget.OfStream target) {
        return Pipe.of("0", "p", new PipeRoute.FromStream(SOURCE, "s", target));
    }

    private static Pipe ofQueue(PipeTarget.OfQueue target) {
        return Pipe.of("0", "p", new PipeRoute.FromQueue(SOURCE, "s", target));
    }
}
