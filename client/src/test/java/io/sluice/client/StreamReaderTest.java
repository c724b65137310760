package io.sluice.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.Server;
import io.grpc.netty.NettyServerBuilder;
import io.sluice.client.fake.FakeStreamService;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A reader that waits on all shards at once, against nodes that read one or several shards with a call. */
@Timeout(60)
final class StreamReaderTest {
    private static final Duration WAIT = Duration.ofSeconds(20);

    private final List<Runnable> cleanups = new ArrayList<>();

    @AfterEach
    void close() {
        cleanups.forEach(Runnable::run);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void everyRecordIsReadOnceThoughIteratorsExpire(boolean readsSeveralShards) throws IOException {
        FakeStreamService node = new FakeStreamService(readsSeveralShards);
        StreamReader reader = read(node, StartPosition.oldest());
        List<StreamRecord> records = new ArrayList<>();

        while (records.size() < 9) {
            List<StreamRecord> page = reader.poll(100, WAIT);
            assertThat(page).hasSize(readsSeveralShards ? 3 : 1);
            records.addAll(page);
            node.expireIterators();
        }

        for (String shard : FakeStreamService.SHARDS) {
            assertThat(records)
                    .filteredOn(record -> record.id().shardId().equals(shard))
                    .map(record -> record.id().sequenceNumber())
                    .containsExactly("0", "1", "2");
        }
    }

    @Test
    void anExpiredIteratorAtTheLatestRecordIsNotRenewed() throws IOException {
        FakeStreamService node = new FakeStreamService(true);
        StreamReader reader = read(node, StartPosition.latest());

        node.expireIterators();

        assertThatThrownBy(() -> reader.poll(100, WAIT))
                .isInstanceOfSatisfying(
                        SluiceException.Rejected.class,
                        rejected -> assertThat(rejected.code()).isEqualTo("ExpiredIteratorException"));
    }

    private StreamReader read(FakeStreamService node, StartPosition position) throws IOException {
        Server server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .addService(node)
                .build()
                .start();
        SluiceClient client =
                SluiceClient.builder("127.0.0.1:" + server.getPort()).build();
        cleanups.addAll(List.of(client::close, server::shutdownNow));
        return client.streams().read("stream", position);
    }
}
