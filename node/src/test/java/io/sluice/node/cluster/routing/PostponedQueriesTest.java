package io.sluice.node.cluster.routing;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.node.cluster.routing.PostponedQueries.Postponed;
import io.sluice.node.command.Query;
import io.sluice.node.command.QueueQuery;
import io.sluice.node.command.StreamQuery;
import io.sluice.node.command.codec.QueryCodec;
import io.sluice.node.model.Limits;
import io.sluice.node.model.ResourceId;
import io.sluice.peer.v1.ForwardRequest;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class PostponedQueriesTest {
    private static final int MIB = 1 << 20;
    private static final long BYTES_MAX = 8L * MIB;
    private static final Query STREAM_READ = new StreamQuery.Read(new ResourceId(1), 0, 1, 100);
    private static final Query RECEIVED_BODIES = new QueueQuery.ReadLeased(new ResourceId(2), List.of());

    private final AtomicLong queuedBytes = new AtomicLong(BYTES_MAX);
    private final PostponedQueries postponed = new PostponedQueries(BYTES_MAX, queuedBytes::get);

    @Test
    void receivedMessagesTakeTurnsWithTheReadersOfStreams() {
        LongStream.range(0, 100).forEach(correlation -> postpone(correlation, STREAM_READ, MIB));
        postpone(100, RECEIVED_BODIES, MIB);
        postpone(101, RECEIVED_BODIES, MIB);
        queuedBytes.set(0);

        assertThat(reserveAll())
                .extracting(query -> query.request().getCorrelation())
                .containsExactly(0L, 100L, 1L, 101L, 2L, 3L, 4L, 5L);
    }

    @Test
    void aReadHasRoomForRecordsThatArrivedWhileItWaited() {
        LongStream.range(0, 100).forEach(correlation -> postpone(correlation, STREAM_READ, 65 << 10));
        queuedBytes.set(0);

        assertThat((long) reserveAll().size() * Limits.JOURNAL_READ_BYTES_MAX).isEqualTo(BYTES_MAX);
    }

    @Test
    void nothingWaitsOnceEachQueryIsRemovedOrResumed() {
        postpone(1, STREAM_READ, MIB);
        postpone(2, RECEIVED_BODIES, MIB);
        queuedBytes.set(0);

        assertThat(postponed.remove(1)).isTrue();
        assertThat(postponed.remove(1)).isFalse();
        assertThat(reserveAll()).hasSize(1);
        assertThat(postponed.isEmpty()).isTrue();
    }

    private void postpone(long correlation, Query query, int responseBytes) {
        ForwardRequest request = ForwardRequest.newBuilder()
                .setCorrelation(correlation)
                .setQuery(QueryCodec.encode(query))
                .build();
        assertThat(postponed.postponeIfNoRoom(request, responseBytes)).isTrue();
    }

    private List<Postponed> reserveAll() {
        return Stream.generate(postponed::reserveNext)
                .takeWhile(Optional::isPresent)
                .map(Optional::orElseThrow)
                .toList();
    }
}
